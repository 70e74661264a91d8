package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DryRunsTest extends AgainstFakeApi {
  private static final String DOWN =
      "Internal error occurred: failed calling webhook \"a.example\"";

  private static List<String> refused() {
    return new DryRuns(api)
        .refused(Optional.of("k8s-node6"), true).stream()
            .map(it -> it.what() + ": " + it.why())
            .toList();
  }

  private static void refuse(String call, int status, String message) {
    fake.refusing(each ->
        Optional.of(new FakeApi.Refusal(status, 0, message)).filter(_ -> each.matches(call)));
  }

  @BeforeEach
  void configMaps() {
    for (String map :
        List.of("kube-public/configmaps/cluster-info", "kube-system/configmaps/kubeadm-config")) {
      fake.put(
          "/api/v1/namespaces/" + map,
          "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"%s\"}}"
              .formatted(map.substring(map.lastIndexOf('/') + 1)));
    }
  }

  @Test
  void everyWriteIsTriedAndNothingIsStored() {
    String before = fake.paths("/").stream().map(fake::get).toList().toString();

    assertThat(refused()).isEmpty();
    assertThat(fake.calls()).filteredOn(call -> !call.startsWith("GET")).hasSize(5);
    assertThat(fake.paths("/").stream().map(fake::get).toList().toString()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({
    "POST .*/secrets, bootstrap token",
    "POST .*/leases, lock",
    "POST .*/nodes, Node",
    "PATCH .*/cluster-info, cluster-info",
    "PATCH .*/kubeadm-config, kubeadm-config"
  })
  void aWebhookThatIsDownIsFound(String call, String what) {
    refuse(call, 500, DOWN);

    assertThat(refused()).singleElement().asString().contains(what, DOWN);
  }

  @ParameterizedTest
  @CsvSource({
    "403, secrets \"x\" is forbidden: exceeded quota: q",
    "400, admission webhook \"a\" denied the request: no",
    "422, ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no"
  })
  void aQuotaOrPolicyCountsOnlyForWhatARunSendsTheSame(int status, String message) {
    refuse("POST .*/(secrets|nodes)", status, message);

    assertThat(refused()).singleElement().asString().contains("bootstrap token");
  }

  @ParameterizedTest
  @CsvSource({
    "400, admission webhook \"a\" does not support dry run",
    "500, etcdserver: leader changed",
    "429, too many requests"
  })
  void whatSaysNothingOfTheRealWriteRefusesNothing(int status, String message) {
    refuse("(POST|PATCH) .*", status, message);

    assertThat(refused()).isEmpty();
  }

  @Test
  void theLockThatARunHoldsNeedsNoRoomInAQuota() {
    fake.put(
        "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kubegraft",
        "{\"apiVersion\": \"coordination.k8s.io/v1\", \"kind\": \"Lease\"}");
    refuse("POST .*/leases", 403, "leases \"kubegraft\" is forbidden: exceeded quota: q");

    assertThat(refused()).isEmpty();
  }
}
