package io.kubegraft.view.cluster;

import static io.kubegraft.cluster.certificates.CertificateUse.ADMIN;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_CLIENT;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_SERVING;
import static io.kubegraft.cluster.certificates.HostCertificate.DAY;
import static io.kubegraft.plan.certificates.Surveys.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.plan.certificates.Surveys;
import io.kubegraft.view.text.Look;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateListTest {
  private final Surveys found = Surveys.of(List.of("cp"), List.of("w1"));

  private CertificateList list() {
    return new CertificateList(found.survey(), Optional.of(60 * DAY));
  }

  @Test
  void monitoringIsQuietWhileNobodyHasToAct() {
    found.on("w1").of(KUBELET_CLIENT).ends = NOW + 50 * DAY;

    assertThat(List.of(list().isBad(), list().isExpiring())).containsOnly(false);
    assertThat(list().text(Look.plain()))
        .isEqualTo("13 certificates on 2 hosts: 0 expired, 0 to renew within 60 days.\n");
  }

  @Test
  void whatAServerShowsCountsBesideItsFile() {
    found.on("cp").of(APISERVER).shown =
        Optional.of(List.of(new HostCertificate.Shown("127.0.0.1:6443", "2", NOW + 3 * DAY)));

    assertThat(list().isExpiring()).isTrue();
    assertThat(list().text(Look.plain()))
        .contains("cp     apiserver     2027-01-18   3 days   /pki/apiserver")
        .contains("127.0.0.1:6443 presents a certificate that expires 2027-01-18")
        .contains("Next: kubegraft certs renew --expiring 60d");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kube-scheduler", "kube-vip"})
  void aCertificateThatItsReaderHasNotLoadedIsDue(String reader) {
    found.on("cp").mounts = Map.of("kube-vip", "/pki/admin");
    found.on("cp").started = Map.of(reader, NOW - 200 * DAY);
    String series =
        "kubegraft_certificate_restart_required{host=\"cp\",program=\"%s\"}".formatted(reader);
    assertThat(list().isExpiring()).isFalse();
    assertThat(list().prometheus()).contains(series + " 0\n");

    found.on("cp").started = Map.of(reader, NOW - 400 * DAY);

    assertThat(list().isExpiring()).isTrue();
    assertThat(list().text(Look.plain()))
        .contains(reader + " started before", "certs renew --expiring 60d");
    assertThat(list().prometheus()).contains(series + " 1\n");
  }

  @Test
  void unknownIsNotHealthy() {
    found.off.add("w1");

    assertThat(list().isBad()).isTrue();
    assertThat(list().text(Look.plain())).contains("w1: no route to host");
    assertThat(list().prometheus()).contains("kubegraft_certificates_read{host=\"w1\"} 0\n");
  }

  @Test
  void aPathStaysTextInAMetric() {
    found.on("w1").of(KUBELET_SERVING).path = "/a\"} 1 \\";

    assertThat(list().prometheus())
        .contains("path=\"/a\\\"} 1 \\\\\",rotates=\"false\"} 1807689600\n");
  }

  @Test
  void jsonHasEachWithItsState() throws IOException {
    found.on("cp").of(ADMIN).ends = NOW;

    JsonNode all = new ObjectMapper().readTree(list().json()).path("certificates");

    assertThat(list().isBad()).isTrue();
    assertThat(all)
        .hasSize(13)
        .filteredOn(it -> !it.path("state").asText().equals("valid"))
        .map(it ->
            it.path("use").asText()
                + " "
                + it.path("state").asText()
                + " "
                + it.path("notAfter").asText())
        .containsExactly("admin expired 2027-01-15T08:00:00.000Z");
  }

  @Test
  void ofAThousandWorkersOnlyThoseAreShownThatNeedALook() {
    IntStream.range(2, 1001).forEach(n -> found.add("w" + n, true, false, false));
    found.on("w777").expire();

    assertThat(new CertificateList(found.survey(), Optional.empty()).text(Look.plain()).lines())
        .hasSizeLessThan(20)
        .anyMatch(line -> line.startsWith("w777 "));
  }
}
