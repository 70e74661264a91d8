package io.kubegraft.graft.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.certificates.Answer;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.Answers;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.CaReaders;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.CertificateAction.Longer;
import io.kubegraft.plan.step.CertificateAction.Signer;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.plan.step.TrustAction.Pair;
import io.kubegraft.plan.step.Worker;
import io.kubegraft.remote.RemoteException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A new CA, a longer one, and one elsewhere: the real scripts on real files, judged by openssl.
@Tag("integration")
class TrustFilesTest {

  private static final String PKI = "/etc/kubernetes/pki/";
  private static final String KUBECONFIG = "/etc/kubernetes/kubelet.conf";
  private static final String CURRENT = "/var/lib/kubelet/pki/kubelet-client-current.pem";
  private static final String SERVING = "/var/lib/kubelet/pki/kubelet.crt";
  private static final Pair CA = new Pair("host", PKI + "ca.crt", PKI + "ca.key");
  private static final Optional<Worker> WORKER =
      Optional.of(new Worker("w", List.of("w"), List.of("10.96.0.1", "kubernetes.default")));
  private static final Work.Progress QUIET = (_, _, _) -> {};

  private static final String TOOLS =
      """
      set -eu
      mkdir -p /etc/kubernetes/pki /var/lib/kubelet/pki && cd /etc/kubernetes/pki/
      new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 9'
      ca() { $new -subj /CN=kubernetes -keyout $1.key -out $1.crt 2>/dev/null; }
      leaf() {
        subject=$1
        shift
        $new -subj "$subject" -keyout leaf.key -out leaf.crt -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE \\
          -addext authorityKeyIdentifier=keyid:always,issuer:always "$@" 2>/dev/null
        cat leaf.crt leaf.key >/var/lib/kubelet/pki/kubelet-client-current.pem
      }
      embedded() { grep -oE 'LS0t[A-Za-z0-9+/=]+' /etc/kubernetes/kubelet.conf | base64 -d; }
      """;

  private static final String OWN =
      "leaf /O=system:nodes/CN=system:node:w -addext extendedKeyUsage=clientAuth -addext subjectAltName=DNS:w";

  @TempDir Path folder;
  private RootedHost host;
  private Rotation rotation = Rotation.begun(Rotated.CA, "20261228t080417");

  @BeforeEach
  void host() {
    host = new RootedHost("host", folder.resolve("host"));
    host.tool("systemctl", "exit 1");
    host.file("/etc/kubernetes/kubelet-config.yaml", "port: 1\n");
    sh(
        "ca ca; ca other; openssl pkey -pubout -in other.key >other.pub; cp ca.crt old.crt; "
            + OWN
            + "; cp leaf.crt before.crt");
    kubeconfig("    certificate-authority-data: %s\n");
  }

  private void kubeconfig(String form) {
    host.file(
        KUBECONFIG,
        form.formatted(sh("base64 -w0 ca.crt"))
            + "    client-certificate: %1$s\n    client-key: %1$s\n".formatted(host.path(CURRENT)));
  }

  private String sh(String script) {
    return host.must(TOOLS + script, Duration.ofMinutes(1));
  }

  private void turn(Stage stage) {
    turn(stage, CertificateUse.KUBELET_CLIENT, CURRENT);
  }

  private void turn(Stage stage, CertificateUse use, String path) {
    new NewKeys(host, host, new TrustAction.Keys(Rotated.CA, CA, CA), rotation).run();
    List<Item> items =
        stage == Stage.USE
            ? List.of(new Item(use, path, Optional.of(new Signer("host", CA.key())), 365))
            : List.of();
    CaTurn turn =
        new CaTurn(
            _ -> host,
            host,
            new TrustAction.Turn(
                Rotated.CA,
                stage,
                "",
                CA,
                Optional.of(CA),
                WORKER,
                List.of(),
                items,
                new CaReaders(List.of(), false, false),
                List.of()),
            rotation);
    turn.changeFiles();
    turn.certificates().install(QUIET);
    turn.certificates().forgetOld(turn.certificates().read());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    certificate-authority-data: %s\n",
        "    certificate-authority-data: '%s' # ours\r\n",
        "{\"certificate-authority-data\":\"%s\"}\n"
      })
  void onlyTheOldCaLeavesABundleAndAKubeconfig(String form) {
    sh("cat other.crt old.crt >ca.crt; chmod 640 ca.crt");
    kubeconfig(form);

    turn(Stage.TRUST);
    turn(Stage.TRUST);
    turn(Stage.USE);
    assertThat(sh("openssl x509 -noout -pubkey -in ca.crt"))
        .as("kubeadm signs with the first")
        .isEqualTo(sh("openssl pkey -pubout -in ca.key"));
    sh(
        "embedded >all; for f in all ca.crt; do openssl verify -CAfile $f %s; [ $(grep -c BEGIN $f) = 3 ]; done"
            .formatted(CURRENT));
    turn(Stage.DROP);

    sh(
        "embedded >all; for f in all ca.crt; do openssl verify -CAfile $f other.crt %s; [ $(grep -c BEGIN $f) = 2 ]; done"
            .formatted(CURRENT));
    assertThatThrownBy(() -> sh("openssl verify -CAfile ca.crt before.crt"))
        .isInstanceOf(RemoteException.class);
    assertThat(host.text(KUBECONFIG)).startsWith(form.formatted(sh("embedded | base64 -w0")));
    assertThat(sh("stat -c %a ca.crt ca.key.kubegraft-*")).isEqualTo("640\n600\n600\n");
    assertThat(sh("openssl x509 -noout -issuer -in " + CURRENT))
        .contains("kubernetes-20261228t080417");
  }

  @Test
  void theKubeconfigOfAnotherProgramIsSeenAndNotChanged() {
    String other = "/etc/kubernetes/konnectivity-server.conf";
    String before = host.text(KUBECONFIG);
    host.file(other, before);

    turn(Stage.TRUST);

    assertThat(host.text(other)).isEqualTo(before);
    assertThat(CertificateProbe.read(host).trust().otherKubeconfigs())
        .singleElement()
        .matches(it -> it.path().equals(other) && it.ends().size() == 1);
  }

  @Test
  void noHostDropsTheCaOfItsOwnCertificate() {
    turn(Stage.TRUST);

    assertThatThrownBy(() -> turn(Stage.DROP)).hasMessageContaining("nothing was dropped");
    sh("openssl verify -CAfile ca.crt " + CURRENT);
  }

  @Test
  void theWayBackEndsWithTheFilesFromBefore() {
    String before = sh("cat ca.crt ca.key; embedded");
    turn(Stage.USE);
    rotation = rotation.toward(true);

    turn(Stage.USE);
    turn(Stage.DROP);

    assertThat(sh("cat ca.crt ca.key; embedded")).isEqualTo(before);
    sh("openssl verify -CAfile old.crt " + CURRENT);
  }

  @ParameterizedTest
  @CsvSource({
    "/O=system:masters/O=system:nodes/CN=system:node:w, not a certificate of the node w",
    "/O=system:nodes/CN=system:node:w/CN=system:kube-scheduler, CN=system:kube-scheduler",
    "/O=system:nodes/CN=system:node:other, not a certificate of the node w"
  })
  void whatWasForgedWithTheOldKeyIsNotSignedByTheNewOne(String forged, String why) {
    sh("leaf " + forged);

    assertThatThrownBy(() -> turn(Stage.USE)).hasMessageContaining(why);
  }

  /// With its trailing byte, the JDK ignores this extension, and Go reads `CA:TRUE`.
  @Test
  void noForgedExtensionOfAWorkerIsCopied() {
    sh(
        """
        printf '%%s\\n' 2.5.29.19=DER:30030101FF00 extendedKeyUsage=clientAuth,serverAuth >forged
        openssl req -new -key leaf.key -subj /O=system:nodes/CN=system:node:w |
          openssl x509 -req -CA ca.crt -CAkey ca.key -extfile forged 2>/dev/null | cat - leaf.key >%s
        """
            .formatted(CURRENT));

    turn(Stage.USE);

    assertThat(sh("openssl x509 -noout -purpose -text -in " + CURRENT))
        .contains("CA:FALSE", "SSL client : Yes", "SSL server : No");
  }

  private void serving(String subject) {
    sh(
        "cp %1$s client.pem; leaf %2$s; cp client.pem %1$s; cp leaf.crt %3$s; cp leaf.key /var/lib/kubelet/pki/kubelet.key"
            .formatted(CURRENT, subject, SERVING));
  }

  @ParameterizedTest
  @ValueSource(strings = {"IP:10.96.0.1", "DNS:*.default.svc", "DNS:api.calico.svc"})
  void noWorkerGetsANameOfTheApi(String name) {
    serving("/CN=w -addext extendedKeyUsage=serverAuth -addext subjectAltName=" + name);

    assertThatThrownBy(() -> turn(Stage.USE, CertificateUse.KUBELET_SERVING, SERVING))
        .hasMessageContaining("which the API, etcd or a Service may have");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-addext extendedKeyUsage=serverAuth,clientAuth"})
  void aServingCertificateThatSomebodyHasSignedByHandComesBackUnableToLogIn(String uses) {
    serving("/O=system:masters/CN=w -addext subjectAltName=DNS:w " + uses);

    turn(Stage.USE, CertificateUse.KUBELET_SERVING, SERVING);

    sh("openssl verify -purpose sslserver -CAfile ca.crt.kubegraft-to-ca " + SERVING);
    assertThat(
            sh("openssl verify -purpose sslclient -CAfile ca.crt %s 2>&1 || :".formatted(SERVING)))
        .contains("certificate purpose");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/CN=Acme, Inc. CA", "/CN=k8s\\/prod", "/O=Acme", "/CN=kubernetes-2"})
  void aServerTellsWhomItTrustsWhateverTheCaIsCalled(String name) {
    String address =
        sh("""
        $new -subj '%s' -keyout named.key -out named.crt 2>/dev/null
        timeout 30 openssl s_server -www -naccept 1 -accept 127.0.0.1:0 -cert ca.crt -key ca.key -verify 1 -CAfile named.crt </dev/null >said 2>&1 &
        for _ in $(seq 300); do sed -n 's/^ACCEPT //p' said 2>/dev/null | grep . && break; sleep 0.1; done
        """
                .formatted(name))
            .strip();
    List<X509Certificate> cas = CertificateProbe.chain(sh("cat named.crt ca.crt | base64 -w0"));

    assertThat(new TrustFiles(host).trustedAt(address, cas)).containsExactly(cas.getFirst());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    - --cluster-signing-cert-file=/pki/ca.crt%s\n    - --cluster-signing-key-file=/pki/ca.key\n    - --root-ca-file=/pki/ca.crt\n",
        "    - --cluster-signing-kubelet-client-cert-file\r\n    - '/pki/ca.crt%s' # ours\r\n",
        "    command: [\"--cluster-signing-cert-file=/pki/ca.crt%s\",\"--x\"]"
      })
  void theControllerManagerSignsWithOneCertificateMeanwhile(String form) {
    String meanwhile = form.formatted(Rotated.SIGNER);

    assertThat(CaTurn.signingWith(form.formatted(""), Rotated.SIGNER)).isEqualTo(meanwhile);
    assertThat(CaTurn.signingWith(meanwhile, Rotated.SIGNER)).isEqualTo(meanwhile);
    assertThat(CaTurn.signingWith(meanwhile, "")).isEqualTo(form.formatted(""));
  }

  @Test
  void otherPublicKeysOfServiceAccountsStay() {
    String old = sh("openssl pkey -pubout -in ca.key");
    String other = sh("openssl pkey -pubout -in other.key").replace("\n", "\r\n");
    String next = sh("openssl pkey -pubout -in leaf.key");

    String both = KeyTurn.publicKeys(other + old.strip(), next, Optional.empty());

    assertThat(KeyTurn.publicKeys(both, next, Optional.empty())).isEqualTo(other + old + next);
    assertThat(KeyTurn.publicKeys(both, next, Optional.of(old))).isEqualTo(other + next);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mktemp", "cat", "chmod"})
  void aCopyThatCannotBeWrittenIsNotThere(String tool) {
    host.tool(tool, "exit 1");

    assertThatThrownBy(() ->
            new TrustFiles(host)
                .run("beside \"$1\" .new <\"$2\"", List.of(CA.key(), PKI + "other.key")))
        .isInstanceOf(RemoteException.class);
    assertThat(sh("ls")).doesNotContain(".new");
  }

  @Test
  void whatKubeadmsConfigurationNamesLeadsToTheHostsOwnCertificateOfEtcd() {
    sh(
        "for n in member-b admin-b node-b; do cp leaf.crt $n.pem; cp leaf.key $n-key.pem; done; $new -subj /CN=a -keyout node-a-key.pem -out node-a.pem 2>/dev/null");
    HostCertificate own =
        new HostCertificate(
            CertificateUse.APISERVER_ETCD_CLIENT,
            PKI + "node-a.pem",
            PKI + "node-a-key.pem",
            "",
            "",
            Set.of(),
            List.of(),
            "",
            0,
            0,
            "",
            Optional.empty(),
            true,
            Optional.empty(),
            List.of());

    new TrustFiles(host)
        .sweep(
            PKI + "member-a.pem",
            CertificateProbe.chain(sh("base64 -w0 ca.crt")).getFirst(),
            Optional.of(own));

    assertThat(sh("cmp node-a.pem node-b.pem; cmp node-a-key.pem node-b-key.pem; ls *.pem").lines())
        .hasSize(4);
  }

  @Test
  void aCaOfVersionOneSaysThatItIsOneWhenItIsLonger() {
    sh(
        "openssl req -new -key ca.key -subj /CN=kubernetes | openssl x509 -req -signkey ca.key -out ca.crt 2>/dev/null");

    new CaExtension(host, new CertificateAction.Extend(longer(), CA.key(), 3650)).act(QUIET);

    assertThat(sh("openssl x509 -noout -ext basicConstraints -in ca.crt")).contains("CA:TRUE");
  }

  private Longer longer() {
    return new Longer(
        CertificateProbe.read(host).of(CertificateUse.CA).findFirst().orElseThrow().publicKey(),
        "host",
        CA.path());
  }

  @Test
  void aLongerCaAcceptsWhatNamesTheOldOneByItsSerialNumber() {
    sh(
        "openssl x509 -in old.crt -signkey ca.key -days 0 -set_serial 0x$(openssl x509 -in old.crt -noout -serial | cut -d= -f2) -out ca.crt");
    Longer ca = longer();
    Work extension = new CaExtension(host, new CertificateAction.Extend(ca, CA.key(), 3650));

    extension.act(QUIET);
    extension.verify(QUIET);

    sh("openssl verify -CAfile ca.crt before.crt; openssl x509 -checkend 315000000 -in ca.crt");
    assertThat(CertificateProbe.read(host).isDown(Instant.now().getEpochSecond()))
        .as("until its programs have read it")
        .isTrue();
    HostCertificates has = CertificateProbe.read(host);
    assertThat(has.of(CertificateUse.CA).filter(has::isNeeded))
        .as("a copy that ends sooner is listed")
        .extracting(HostCertificate::path)
        .containsExactly(CA.path(), KUBECONFIG);
    LongerCas.put(new TrustFiles(host), LongerCas.read(host, ca), _ -> true);
    assertThat(sh("embedded")).isEqualTo(host.text(CA.path()));
  }

  @Test
  void aLongerCertificateThatAnotherKeyHasSignedTakesNoCasPlace() {
    String forged =
        sh(
            "openssl pkey -pubout -in ca.key >pub; openssl x509 -new -subj /CN=kubernetes -force_pubkey pub -key other.key -days 999 | base64 -w0");

    LongerCas.put(new TrustFiles(host), CertificateProbe.chain(forged).getFirst(), _ -> true);

    sh("cmp ca.crt old.crt");
  }

  /// As planned for the certificate that the host has now.
  private Work asking(CertificateUse use) {
    HostCertificate old = CertificateProbe.read(host).of(use).findFirst().orElseThrow();
    return new SigningAsked(
        host,
        new CertificateAction.Ask(
            use,
            old.path(),
            folder.resolve("out/host." + use.id() + ".csr").toString(),
            old.subject(),
            old.issuer().orElseThrow(),
            WORKER));
  }

  private Answer answered(String signing) {
    return answered(CertificateUse.KUBELET_CLIENT, signing);
  }

  /// @param signing options of `openssl x509`
  private Answer answered(CertificateUse use, String signing) {
    Work asking = asking(use);
    asking.act(QUIET);
    sh(
        "cd ../../../..; pki=host/etc/kubernetes/pki; openssl x509 -req -in out/*.csr -out out/host.%s.crt %s"
            .formatted(use.id(), signing));
    asking.act(QUIET);
    asking.verify(QUIET);
    CertificateSurvey survey =
        new CertificateSurvey(
            Instant.now().getEpochSecond(),
            new TreeMap<>(Map.of("host", CertificateProbe.read(host))),
            new TreeMap<>());
    return Objects.requireNonNull(
        Answers.in(folder.resolve("out"), survey).get("host." + use.id()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | leaf /O=kubeadm:cluster-admins/CN=kube-apiserver-kubelet-client | not a certificate of the node w
          true  | leaf /O=kubeadm:cluster-admins/CN=kube-apiserver-kubelet-client | has changed since the plan
          true  | ca ca; leaf /O=system:nodes/CN=system:node:w                    | has changed since the plan
          false | cat leaf.crt other.key >$current                                | does not have the key
          """)
  void noRequestIsWrittenForACertificateThatIsNotTheWorkersOwn(
      boolean afterThePlan, String change, String why) {
    Work planned = asking(CertificateUse.KUBELET_CLIENT);
    sh("current=" + CURRENT + "; " + change);
    Work asking = afterThePlan ? planned : asking(CertificateUse.KUBELET_CLIENT);

    assertThatThrownBy(() -> asking.act(QUIET)).hasMessageContaining(why);

    assertThat(folder.resolve("out")).doesNotExist();
    assertThat(sh("ls /run/")).doesNotContain("kubegraft-certificates");
  }

  @Test
  void aRequestForAServingCertificateAsksForNoLogin() {
    serving(
        "/O=system:masters/CN=w -addext subjectAltName=DNS:w -addext extendedKeyUsage=serverAuth,clientAuth");

    Answer answer =
        answered(
            CertificateUse.KUBELET_SERVING,
            "-CA $pki/ca.crt -CAkey $pki/ca.key -copy_extensions copy -days 90");

    assertThat(answer.objection()).isEmpty();
    assertThat(sh("echo %s | base64 -d | openssl x509 -noout -purpose".formatted(answer.encoded())))
        .contains("SSL server : Yes", "SSL client : No");
  }

  @Test
  void anAnswerGoesInWithTheKeyThatHasWaited() {
    Answer answer =
        answered("-CA $pki/ca.crt -CAkey $pki/ca.key -copy_extensions copy -days 90 -outform der");
    assertThat(answer.objection()).isEmpty();
    CertificateFiles files =
        new CertificateFiles(
            _ -> host,
            host,
            new CertificateAction.Batch(
                List.of(
                    new Item(
                        CertificateUse.KUBELET_CLIENT,
                        CURRENT,
                        Optional.empty(),
                        0,
                        Optional.of(answer.encoded()))),
                List.of(),
                WORKER));

    files.install(QUIET);
    files.forgetOld(files.read());

    assertThat(sh("openssl x509 -noout -pubkey -checkend 7000000 -in " + CURRENT))
        .startsWith(sh("openssl pkey -pubout -in " + CURRENT));
    assertThat(sh("ls /var/lib/kubelet/pki/")).doesNotContain("kubegraft");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          other | -copy_extensions copy -days 90                              | not signed by the CA
          ca    | -days 90                                                    | lacks these names: w
          ca    | -copy_extensions copy -days 2                               | expire after the old one
          ca    | -copy_extensions copy -days 90 -subj /CN=system:node:w      | its subject is
          ca    | -copy_extensions copy -days 90 -force_pubkey $pki/other.pub | does not match the key
          """)
  void anAnswerThatWouldNotWorkIsTold(String ca, String options, String why) {
    assertThat(
            answered("-CA $pki/%1$s.crt -CAkey $pki/%1$s.key %2$s".formatted(ca, options))
                .objection()
                .orElse(""))
        .contains(why);
  }
}
