package io.kubegraft.graft.certificates;

import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_CLIENT;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_SERVING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.CertificateAction.Signer;
import io.kubegraft.plan.step.Worker;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The real scripts on real files. openssl judges what comes out.
@Tag("integration")
class CertificateFilesTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String PKI = "/etc/kubernetes/pki/";
  private static final String KUBECONFIG = "/etc/kubernetes/kubelet.conf";
  private static final String CURRENT = "/var/lib/kubelet/pki/kubelet-client-current.pem";
  private static final String SERVING = "/var/lib/kubelet/pki/kubelet.crt";
  private static final String SERVING_KEY = "/var/lib/kubelet/pki/kubelet.key";
  private static final String EC = "ec -pkeyopt ec_paramgen_curve:P-256";

  /// `made NAME KIND [CA]` makes NAME.crt and NAME.key.
  private static final String TOOLS =
      """
      set -eu
      mkdir -p /etc/kubernetes/pki /var/lib/kubelet/pki && cd /etc/kubernetes/pki/
      made() {
        if [ $# = 2 ]; then
          openssl req -x509 -newkey $2 -nodes -days 900 -subj /CN=kubernetes -keyout $1.key -out $1.crt
        else
          openssl req -x509 -newkey $2 -nodes -days 9 -subj /O=system:nodes/CN=system:node:w -keyout $1.key -out $1.crt \\
            -CA $3.crt -CAkey $3.key -addext basicConstraints=critical,CA:FALSE \\
            -addext extendedKeyUsage=clientAuth,serverAuth -addext subjectAltName=DNS:w.example.org,IP:fd00::1
        fi 2>/dev/null
      }
      """;

  @TempDir Path folder;
  private RootedHost plane;
  private RootedHost worker;

  @BeforeEach
  void hosts() {
    plane = new RootedHost("plane", folder.resolve("plane"));
    worker = new RootedHost("worker", folder.resolve("worker"));
    worker.tool("systemctl", "exit 1");
    worker.file("/etc/kubernetes/kubelet-config.yaml", "port: 1\n");
    worker.file(
        KUBECONFIG,
        "    client-certificate: %1$s\n    client-key: %1$s\n".formatted(worker.path(CURRENT)));
    cluster(EC);
  }

  /// The key of the CA ends up on the control plane alone.
  private void cluster(String kind) {
    sh("made ca '%1$s'; made client '%1$s' ca; made serving '%1$s' ca".formatted(kind));
    plane.file(PKI + "ca.key", worker.text(PKI + "ca.key"));
    sh(
        """
        rm ca.key
        cat client.crt client.key >/var/lib/kubelet/pki/dated.pem
        chmod 600 /var/lib/kubelet/pki/dated.pem
        ln -sf dated.pem %s
        cp serving.crt %s; cp serving.key %s
        """
            .formatted(CURRENT, SERVING, SERVING_KEY));
  }

  private String sh(String script) {
    return worker.must(TOOLS + script, LIMIT);
  }

  private CertificateFiles files(CertificateUse use, String path) {
    return files(use, path, Optional.empty());
  }

  private CertificateFiles files(CertificateUse use, String path, Optional<Worker> identity) {
    return new CertificateFiles(
        _ -> plane,
        worker,
        new Batch(
            List.of(new Item(use, path, Optional.of(new Signer("plane", PKI + "ca.key")), 365)),
            List.of(),
            identity));
  }

  private static void install(CertificateFiles files) {
    files.install((_, _, _) -> {});
  }

  private HostCertificate found(CertificateUse use) {
    return CertificateProbe.read(worker).of(use).findFirst().orElseThrow();
  }

  private String identity(String file) {
    return sh(
        "openssl x509 -noout -subject -issuer -ext subjectAltName,extendedKeyUsage,basicConstraints -in "
            + file);
  }

  private void assertRenewed(String file, String key) {
    sh(
        "openssl verify -CAfile ca.crt %1$s; openssl x509 -checkend 31000000 -in %1$s"
            .formatted(file));
    assertThat(sh("openssl x509 -noout -pubkey -in " + file))
        .isEqualTo(sh("openssl pkey -pubout -in " + key))
        .isNotIn(
            sh("openssl pkey -pubout -in client.key"), sh("openssl pkey -pubout -in serving.key"));
    assertThat(identity(file)).isEqualTo(identity("client.crt"));
    assertThat(worker.has("/run/kubegraft-certificates")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {EC, "rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-384"})
  void itHasANewKeyAndAllThatTheOldOneSaid(String kind) {
    cluster(kind);

    install(files(KUBELET_CLIENT, CURRENT));

    assertRenewed(CURRENT, CURRENT);
    assertThat(sh("readlink %1$s; stat -Lc %%a %1$s".formatted(CURRENT)))
        .isEqualTo("dated.pem\n600\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# ours\nusers:\n- user:\n    client-certificate-data: %s\n    client-key-data: %s\n",
        "users:\r\n- user:\r\n    client-certificate-data: '%s' # x\r\n    client-key-data: \"%s\"\r\n",
        "{\"users\":[{\"user\":{\"client-certificate-data\":\"%s\",\"client-key-data\":\"%s\"}}]}\n"
      })
  void ofAKubeconfigOnlyCertificateAndKeyChange(String form) {
    worker.file(
        KUBECONFIG, form.formatted(sh("base64 -w0 client.crt"), sh("base64 -w0 client.key")));

    install(files(KUBELET_CLIENT, KUBECONFIG));

    List<String> values =
        Pattern.compile("LS0t[\\w+/=]+")
            .matcher(worker.text(KUBECONFIG))
            .results()
            .map(it -> it.group())
            .toList();
    assertThat(worker.text(KUBECONFIG)).isEqualTo(form.formatted(values.toArray()));
    sh("echo %s | base64 -d >now.crt; echo %s | base64 -d >now.key".formatted(values.toArray()));
    assertRenewed("now.crt", "now.key");
  }

  @Test
  void anotherUserOfTheSameKubeconfigIsLeftAloneAndAKeyBesideACertificateStaysOnTheHost() {
    sh(
        "openssl req -x509 -newkey %s -nodes -subj /CN=alice -keyout a.key -out a.crt 2>/dev/null"
            .formatted(EC));
    String user = "- user:\n    client-certificate-data: %s\n    client-key-data: %s\n";
    String alice = user.formatted(sh("base64 -w0 a.crt"), sh("base64 -w0 a.key"));
    String both = sh("base64 -w0 " + CURRENT);
    worker.file(KUBECONFIG, alice + user.formatted(both, both));
    assertThat(found(KUBELET_CLIENT).encoded()).isEqualTo(sh("base64 -w0 client.crt"));

    install(files(KUBELET_CLIENT, KUBECONFIG));

    assertThat(worker.text(KUBECONFIG)).startsWith(alice).doesNotContain(both);
    assertThat(found(KUBELET_CLIENT)).matches(it -> it.hasKey() && it.isOfKubegraftSince(0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    - --tls-cert-file=%s # ours\n    # - --tls-cert-file=/old\n    - --secure-port=1\n",
        "    - --tls-cert-file\r\n    - '%s'\r\n    - --secure-port=1\r\n",
        "    command: [\"kube-apiserver\", \"--tls-cert-file=%s\",\"--secure-port=1\"]\n"
      })
  void aManifestIsReadAsPeopleWriteIt(String form) {
    worker.file(
        "/etc/kubernetes/manifests/kube-apiserver.yaml",
        form.formatted(worker.path(PKI + "serving.crt")));
    worker.file(
        "/etc/kubernetes/manifests/kube-vip.yml",
        "      path: /etc/kubernetes/admin.conf\n".replace("/etc", worker.path("/etc").toString()));

    assertThat(found(CertificateUse.APISERVER).path()).isEqualTo(PKI + "serving.crt");
    assertThat(CertificateProbe.read(worker).mounts())
        .isEqualTo(Map.of("kube-vip", "/etc/kubernetes/admin.conf"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --config=FILE      | clientConnection: {kubeconfig: "OWN"}   | own       | false
          --config=FILE      | leaderElection: {leaderElect: false}    | scheduler | true
          --config=FILE --authentication-kubeconfig=OWN | {} | own | false
          --config=/not/here | {}                                      | scheduler | false
          --kubeconfig=OWN --leader-elect=False | {}                   | own       | true
          """)
  void aSchedulerIsFoundWithoutItsFlags(
      String flags, String settings, String kubeconfig, boolean unelected) {
    UnaryOperator<String> placed =
        text ->
            text.replace("FILE", worker.path("/etc/kubernetes/settings.yaml").toString())
                .replace("OWN", worker.path("/etc/kubernetes/own.conf").toString());
    worker.file("/etc/kubernetes/manifests/kube-apiserver.yaml", "- --secure-port=1\n");
    worker.file("/etc/kubernetes/manifests/kube-scheduler.yaml", placed.apply(flags));
    worker.file("/etc/kubernetes/settings.yaml", placed.apply(settings));
    sh(
        "for name in own scheduler; do echo client-certificate-data: $(base64 -w0 client.crt) >../$name.conf; done");

    assertThat(found(CertificateUse.SCHEDULER).path())
        .isEqualTo("/etc/kubernetes/" + kubeconfig + ".conf");
    assertThat(CertificateProbe.read(worker).unelected().contains("kube-scheduler"))
        .isEqualTo(unelected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"tlsCertFile: '%s' # ours\r\n", "{\"kind\":\"x\",\"tlsCertFile\":\"%s\"}"})
  void theLastDropInSaysWhatAKubeletServes(String form) {
    worker.file(
        "/etc/kubernetes/kubelet.env",
        "ARGS=--config-dir=" + worker.path("/etc/kubernetes/kubelet.d") + "\n");
    worker.file("/etc/kubernetes/kubelet.d/10.conf", "tlsCertFile: /first");
    worker.file(
        "/etc/kubernetes/kubelet.d/20.conf", form.formatted(worker.path(PKI + "serving.crt")));

    assertThat(found(KUBELET_SERVING).path()).isEqualTo(PKI + "serving.crt");
  }

  @Test
  void anotherStaticPodWithTheApiServersCertificateIsSeen() {
    String serving = worker.path(PKI + "serving.crt").toString();
    worker.file(
        "/etc/kubernetes/manifests/kube-apiserver.yaml",
        "- --secure-port=1\n- --tls-cert-file=" + serving);
    worker.file("/etc/kubernetes/manifests/konnectivity.yaml", "- --cluster-cert=" + serving);

    assertThat(CertificateProbe.read(worker).mounts())
        .isEqualTo(Map.of("konnectivity", PKI + "serving.crt"));
  }

  @Test
  void aPodNetworksHardLinksAreRenewed() {
    sh(
        "to=/etc/calico/certs; mkdir -p $to; ln ca.crt $to/ca_cert.crt; ln serving.crt $to/cert.crt; cp serving.key $to/key.pem");

    install(files(CertificateUse.ETCD_CLIENT, "/etc/calico/certs/cert.crt"));

    assertRenewed("/etc/calico/certs/cert.crt", "/etc/calico/certs/key.pem");
  }

  @Test
  void aKeyThatALinkGivesToTwoCertificatesIsNotLost() {
    sh(
        "to=/etc/calico/certs; mkdir -p $to; cp ca.crt $to/ca_cert.crt; ln -s %s $to/key.pem"
            .formatted(SERVING_KEY));
    worker.file(PKI + "signing.key", plane.text(PKI + "ca.key"));
    sh(
        "openssl req -x509 -key serving.key -subj /CN=second -CA ca.crt -CAkey signing.key -addext basicConstraints=CA:FALSE -out /etc/calico/certs/cert.crt");
    List<Item> both =
        Stream.of(
                files(KUBELET_SERVING, SERVING),
                files(CertificateUse.ETCD_CLIENT, "/etc/calico/certs/cert.crt"))
            .map(it -> it.batch().items().getFirst())
            .toList();
    Work work =
        CertificateRenewal.within(
            Duration.ZERO,
            new CertificateFiles(_ -> plane, worker, new Batch(both, List.of(), Optional.empty())));

    assertThatThrownBy(() -> work.act((_, _, _) -> {}))
        .hasMessageContaining("the key of another certificate");

    sh("cmp serving.crt %s; cmp serving.key %s".formatted(SERVING, SERVING_KEY));
  }

  @Test
  void theCaMayBeAnyOneOfABundle() {
    sh("made other '%s'; cat other.crt ca.crt >both; mv both ca.crt".formatted(EC));
    String bundle = worker.text(PKI + "ca.crt");

    install(files(KUBELET_SERVING, SERVING));

    assertRenewed(SERVING, SERVING_KEY);
    assertThat(worker.text(PKI + "ca.crt")).isEqualTo(bundle);
  }

  @Test
  void theOldFilesStayUntilTheyAreForgotten() {
    CertificateFiles files = files(KUBELET_SERVING, SERVING);
    long ends = found(KUBELET_SERVING).ends();

    install(files);
    install(files);

    assertThat(found(KUBELET_SERVING).replaces()).contains(ends);
    assertThat(worker.text(SERVING_KEY + ".kubegraft-old"))
        .isEqualTo(worker.text(PKI + "serving.key"));

    files.forgetOld(files.read());

    assertThat(sh("ls /var/lib/kubelet/pki/")).doesNotContain("kubegraft");
    assertRenewed(SERVING, SERVING_KEY);
  }

  @Test
  void whatNoServerShowsIsTakenBack() {
    Work work = CertificateRenewal.within(Duration.ZERO, files(KUBELET_SERVING, SERVING));

    assertThatThrownBy(() -> work.act((_, _, _) -> {}))
        .hasMessageContainingAll("no server responds", "Rolled back");

    sh("cmp serving.crt %s; cmp serving.key %s".formatted(SERVING, SERVING_KEY));
    assertThat(sh("ls /var/lib/kubelet/pki/")).doesNotContain("kubegraft");
  }

  @Test
  void anExpiredOneNeverComesBack() {
    worker.file(PKI + "signing.key", plane.text(PKI + "ca.key"));
    sh(
        "openssl x509 -in serving.crt -x509toreq -key serving.key -copy_extensions copyall | openssl x509 -req -copy_extensions copyall -CA ca.crt -CAkey signing.key -days 0 -out "
            + SERVING);
    Work work = CertificateRenewal.within(Duration.ZERO, files(KUBELET_SERVING, SERVING));

    assertThatThrownBy(() -> work.act((_, _, _) -> {})).hasMessageNotContaining("Rolled back");

    assertRenewed(SERVING, SERVING_KEY);
  }

  @Test
  void aPowerCutBetweenKeyAndCertificateIsContinued() {
    install(files(KUBELET_SERVING, SERVING));
    sh("cp serving.crt " + SERVING);
    assertThat(found(KUBELET_SERVING).hasKey()).isTrue();

    install(files(KUBELET_SERVING, SERVING));

    assertRenewed(SERVING, SERVING_KEY);
  }

  @Test
  void aCertificateWithoutItsKeyIsNotRenewed() {
    sh("cp client.key " + SERVING_KEY);

    assertThat(found(KUBELET_SERVING).hasKey()).isFalse();
    assertThatThrownBy(() -> install(files(KUBELET_SERVING, SERVING)))
        .hasMessageContaining("does not have the key");
    sh("cmp serving.crt " + SERVING);
  }

  @Test
  void theCaSignsForNoHostThatOnlySaysItHasTheKey() {
    String request = sh("openssl pkey -pubout -outform der -in client.key | base64 -w0");
    Function<String, Optional<String>> signedBy =
        key ->
            new Reissue(
                    found(KUBELET_SERVING),
                    Optional.empty(),
                    new SuccessorKey(
                        request,
                        sh(
                            "printf %s | openssl dgst -sha256 -sign %s | base64 -w0"
                                .formatted(request, key))),
                    List.of())
                .objection(CertificateProbe.chain(sh("base64 -w0 ca.crt")).getFirst());

    assertThat(signedBy.apply("serving.key")).isEmpty();
    assertThat(signedBy.apply("client.key"))
        .contains("the host does not have the old certificate's key");
  }

  @Test
  void aWorkerGetsItsOwnCertificateRenewedAndNotAnAdministratorsThatItHasFound() {
    CertificateFiles files =
        files(KUBELET_CLIENT, CURRENT, Optional.of(new Worker("w", List.of("w"), List.of())));
    install(files);
    sh(
        "openssl verify -purpose sslclient -CAfile ca.crt %1$s; openssl x509 -checkend 31000000 -in %1$s"
            .formatted(CURRENT));
    assertThat(identity(CURRENT).replace(" ", ""))
        .contains(
            "subject=O=system:nodes,CN=system:node:w",
            "DNS:w.example.org",
            "IPAddress:FD00:0:0:0:0:0:0:1");
    files.forgetOld(files.read());
    worker.file(PKI + "signing.key", plane.text(PKI + "ca.key"));
    sh(
        "openssl req -new -key client.key -subj /O=system:masters/CN=kubernetes-admin | openssl x509 -req -CA ca.crt -CAkey signing.key -days 0 | cat - client.key | tee found.pem >"
            + CURRENT);

    assertThatThrownBy(() -> install(files))
        .hasMessageContaining("its subject is O=system:masters, CN=kubernetes-admin");

    sh("cmp found.pem " + CURRENT);
  }

  @Test
  void aHostWithACaOfItsOwnGetsNothingFromTheClusters() {
    sh(
        "made ca '%1$s'; made own '%1$s' ca; cp own.crt %2$s; cp own.key %3$s"
            .formatted(EC, SERVING, SERVING_KEY));

    assertThatThrownBy(() -> install(files(KUBELET_SERVING, SERVING)))
        .hasMessageContaining("not belong to its CA");
    sh("cmp own.crt " + SERVING);
  }

  @Test
  void aFullDiskLeavesTheOldPair() {
    worker.tool(
        "cp",
        "case $* in *kubelet.key.kubegraft) case $1 in */new.key) echo No space left >&2; exit 1; esac; esac; exec /bin/cp \"$@\"");
    Work work = CertificateRenewal.within(Duration.ZERO, files(KUBELET_SERVING, SERVING));

    assertThatThrownBy(() -> work.act((_, _, _) -> {})).hasMessageContaining("No space left");

    sh("cmp serving.crt %s; cmp serving.key %s".formatted(SERVING, SERVING_KEY));
    assertThat(sh("ls /var/lib/kubelet/pki/")).doesNotContain("kubegraft");
  }

  @Test
  void theClockIsLookedAtAgainRightBeforeSigning() {
    worker.tool("date", "echo $(($(/bin/date +%s) + 40000000))");

    assertThatThrownBy(() -> install(files(KUBELET_SERVING, SERVING)))
        .hasMessageContaining("days ahead");
  }

  @Test
  void theProbePrintsNoPrivateKeyAndNamesADamagedFile() {
    sh("echo garbage >" + SERVING);

    String said =
        worker.must(Script.of("", "observe/host/certificates.sh").with("only", ""), LIMIT);

    assertThat(Stream.of(said.split("[\t\n,]")).filter(word -> word.startsWith("LS0t")))
        .isNotEmpty()
        .map(word -> new String(Base64.getDecoder().decode(word), StandardCharsets.US_ASCII))
        .noneMatch(text -> text.contains("PRIVATE"));
    assertThat(CertificateProbe.read(worker).damaged()).containsExactly(SERVING);
  }
}
