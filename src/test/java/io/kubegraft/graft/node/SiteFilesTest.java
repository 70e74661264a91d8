package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.join.DonorFiles;
import io.kubegraft.graft.step.Work;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.host.ModelProbe;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action.CopyNodeFiles;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.PlannedFile;
import io.kubegraft.plan.step.Step;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a site has on its nodes: read on a donor, planned, brought to a new host and taken away
/// again, by the scripts themselves on files under a scratch folder.
@Tag("integration")
class SiteFilesTest {
  private static final String HOSTS_TOML = "/etc/containerd/certs.d/r.example:5000/hosts.toml";
  private static final String KEY = "-----BEGIN EC PRIVATE KEY-----\n";
  private static final String BUNDLE = "/etc/ssl/certs/ca-certificates.crt";
  private static final String OWN_HOSTS = "127.0.0.1 localhost\n\n10.9.9.9 r.example old\n# end\n";
  private static final Work.Progress QUIET = (_, _, _) -> {};

  @TempDir private Path root;
  private RootedHost donor;
  private RootedHost newcomer;
  private List<String> extras = List.of();

  @BeforeEach
  void aWorkerAndABlankHost() {
    assumeTrue(System.getProperty("user.name").equals("root"), "files are given owners");
    donor = new RootedHost("k8s-node4", root.resolve("donor"));
    newcomer = new RootedHost("k8s-node6", root.resolve("newcomer"));
    donor.file(
        "/etc/systemd/system/kubelet.service",
        "EnvironmentFile=-%s\nExecStart=%s $KUBELET_HOSTNAME $KUBELET_ARGS\n"
            .formatted("/etc/kubernetes/kubelet.env", at("/usr/local/bin/kubelet")));
    donor.file(
        "/etc/kubernetes/kubelet.env", "KUBELET_HOSTNAME=\"--hostname-override=k8s-node4\"\n");
    donor.file("/etc/kubernetes/kubelet.conf", "    server: https://localhost:6443\n");
    donor.file("/etc/containerd/config.toml", "version = 3\n");
    donor.file("/etc/hosts", "127.0.0.1 localhost\n");
    donor.tool("kubelet", "exit 0\n");
    donor.tool("containerd", "echo containerd github.com/containerd/containerd/v2 v2.2.9\n");
    donor.tool("ctr", "[ \"$4\" != ls ] || echo app.example/shop:1\n");
    donor.tool("uname", "echo k8s-node4\n");
    donor.tool(
        "ip",
        """
        echo '2: eth0    inet 10.200.70.14/24 scope global eth0'
        echo '3: kube-ipvs0    inet 10.233.7.7/32 scope global kube-ipvs0'
        """);
    donor.tool(
        "systemctl",
        """
        case $* in
          'cat kubelet.service') cat /etc/systemd/system/kubelet.service ;;
          *FragmentPath*kubelet*) echo FragmentPath=/etc/systemd/system/kubelet.service ;;
          *ActiveState*containerd*) echo ActiveState=active ;;
          *) echo FragmentPath=/etc/systemd/system/containerd.service ;;
        esac
        """);
    newcomer.tool("systemctl", "echo \"$*\" >>/run/told\n");
    newcomer.tool(
        "update-ca-certificates",
        """
        mkdir -p /etc/ssl/certs
        find /usr/local/share/ca-certificates/ /etc/pki/ -type f -exec cat {} + >%s 2>/dev/null
        exit 0
        """
            .formatted(BUNDLE));
    newcomer.file("/etc/hosts", OWN_HOSTS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ca = \"@/ca.pem\"\nclient = [[\"@/my client.pem\", \"@/client.key\"]]\n# ca = \"@/no.pem\"",
        """
        [host.'https://m']
        \tca=['@/ca.pem'] # it's "@/no.pem"\r
         client = [ # pairs
          [ '@/my client.pem',
            '@/client.key', ],
        ]
        """,
        "host = { \"https://m/#x\" = { \"ca\" = \"\"\"\n@/ca.pem\"\"\","
            + " client = ['''@/my client.pem''', \"@/client.key\"] } }",
        "ca = \"../../../../opt/pki/ca.pem\"\nclient = [\"@//my client.pem\", \"@/./client.key\"]"
      })
  void whatHostsTomlNamesArrivesHoweverItIsWritten(String toml) throws IOException {
    registryFiles();
    donor.file(HOSTS_TOML, toml.replace("@", at("/opt/pki")));

    bring();

    assertRegistryFilesArrived();
  }

  @Test
  void whatConfigTomlAndItsImportsNameArrives() throws IOException {
    registryFiles();
    donor.file("/opt/pki/reg/r.example_5000_/ca.crt", "the CA of a folder elsewhere");
    donor.file(
        "/etc/containerd/config.toml",
        """
        imports = [
          "../more/*.toml",
        ]
        [plugins.cri.registry]
        config_path = '/none/such:@/reg'
        insecure = true
        ca_file = "@/ca.pem"
        """
            .replace("@", at("/opt/pki")));
    donor.file(
        "/etc/more/tls.toml",
        "configs.\"r\".tls = {cert_file='@/my client.pem',key_file=\"@/client.key\"}"
            .replace("@", at("/opt/pki")));

    bring();

    assertRegistryFilesArrived();
    assertThat(newcomer.has("/etc/more/tls.toml")).isTrue();
    assertThat(newcomer.has("/opt/pki/reg/r.example_5000_/ca.crt")).isTrue();
  }

  private void registryFiles() throws IOException {
    for (String name : List.of("ca.pem", "my client.pem", "no.pem")) {
      donor.file("/opt/pki/" + name, name);
    }
    mode(donor.file("/opt/pki/client.key", KEY), "rw-------");
    mode(donor.path("/opt/pki"), "rwx------");
  }

  private void assertRegistryFilesArrived() throws IOException {
    assertThat(newcomer.text("/opt/pki/ca.pem")).isEqualTo("ca.pem");
    assertThat(newcomer.text("/opt/pki/my client.pem")).isEqualTo("my client.pem");
    assertThat(mode(newcomer.path("/opt/pki/client.key"))).isEqualTo("rw-------");
    assertThat(mode(newcomer.path("/opt/pki"))).isEqualTo("rwx------");
    assertThat(newcomer.has("/opt/pki/no.pem")).isFalse();
  }

  @Test
  void filesInARegistrysFolderArriveWithWhatTheirLinksLeadTo() throws IOException {
    donor.file("/etc/docker/certs.d/r.example/client.key", KEY);
    donor.file("/etc/acme/archive/ca1.pem", "the CA");
    Files.createSymbolicLink(donor.path("/etc/acme/live"), Path.of("archive"));
    Files.createSymbolicLink(
        donor.path("/etc/docker/certs.d/r.example/ca.crt"), Path.of("../../../acme/live/ca1.pem"));

    bring();

    assertThat(newcomer.text("/etc/docker/certs.d/r.example/ca.crt")).isEqualTo("the CA");
    assertThat(newcomer.text("/etc/docker/certs.d/r.example/client.key")).isEqualTo(KEY);
  }

  @Test
  void aRegistrysKeyArrivesWhereverItLiesButNotTheBundleNorTheClustersOwnFiles() {
    List<String> own =
        List.of(
            BUNDLE,
            "/etc/kubernetes/ssl/ca.crt",
            "/var/lib/kubelet/pki/kubelet.key",
            "/run/keys/r.pem");
    own.forEach(path -> donor.file(path, "its own"));
    donor.file("/etc/kubernetes/registry.key", KEY);
    donor.file(
        HOSTS_TOML,
        "client = '%s'\nca = %s"
            .formatted(
                at("/etc/kubernetes/registry.key"),
                own.stream().map(path -> "'" + at(path) + "'").toList()));

    Plan plan = plan();

    assertThat(paths(plan))
        .contains("/etc/kubernetes/registry.key")
        .doesNotContainAnyElementsOf(own);
    assertThat(notes(plan)).doesNotContain("registry.key").contains("/run/keys/r.pem");
  }

  @Test
  void theLinesOfRegistriesInEtcHostsArriveAndNoOthers() {
    donor.file(HOSTS_TOML, "[host.\"https://Mirror.example/v2\"]\n");
    donor.file(
        "/etc/hosts",
        """
        10.1.0.1\tr.example wiki # ours
        fd00::1 r.example
        10.1.0.2 mirror.example
        10.1.0.3 app.example
        10.1.0.4 printer
        """);

    bring();

    assertThat(newcomer.text("/etc/hosts").lines())
        .containsExactly(
            "127.0.0.1 localhost",
            "",
            "10.9.9.9 old",
            "# end",
            "10.1.0.1 r.example",
            "fd00::1 r.example",
            "10.1.0.2 mirror.example",
            "10.1.0.3 app.example");
  }

  @Test
  void aRegistryOnTheDonorIsTheNewcomersTooAndThePlanSaysSo() {
    String mirror = "server = \"http://k8s-node4:5000\"\n[host.\"http://10.200.70.14:5000\"]\n";
    String config = "sandbox = '10.200.70.14:5000/pause:3.10'\n";
    donor.file(HOSTS_TOML, mirror);
    donor.file("/etc/containerd/config.toml", config);
    donor.file(
        "/var/lib/kubelet/config.json", "{\"auths\": {\"k8s-node4:5001\": {\"auth\": \"eA\"}}}");
    donor.file("/etc/hosts", "127.0.1.1 k8s-node4\n");

    assertThat(notes(bring())).contains("k8s-node4 itself (10.200.70.14:5000, k8s-node4:5000");
    assertThat(newcomer.text(HOSTS_TOML)).isEqualTo(mirror);
    assertThat(newcomer.text("/etc/containerd/config.toml")).isEqualTo(config);
    assertThat(newcomer.text("/etc/hosts")).endsWith("10.200.70.14 k8s-node4\n");
  }

  @Test
  void theAddressOfAServiceIsNotTheDonorsOwn() {
    donor.file("/etc/kubernetes/providers.yaml", "matchImages: [10.233.7.7]\n");

    assertThat(paths(plan())).contains("/etc/kubernetes/providers.yaml");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/usr/local/share/ca-certificates/corp/Corp's Root CA.crt",
        "/etc/pki/ca-trust/source/anchors/corp.pem"
      })
  void aCaThatTheDonorTrustsIsTrustedUntilTheHostLeaves(String path) {
    trust(path);
    donor.file("/etc/pki/ca-trust/source/anchors/with-key.pem", KEY);

    assertThat(notes(bring())).contains("with-key.pem (a private key)");
    assertThat(newcomer.text(BUNDLE)).contains("Q29ycA").doesNotContain("PRIVATE");

    new Brought(newcomer).takeAway();
    assertThat(newcomer.text(BUNDLE)).isEmpty();
  }

  private void trust(String path) {
    String pem = "-----BEGIN CERTIFICATE-----\nQ29ycA\n-----END CERTIFICATE-----\n";
    donor.file(path, "Issuer: k8s-node4\n" + pem.replace("\n", "\r\n"));
    donor.file(BUNDLE, pem);
  }

  @Test
  void aCaThatDoesNotGetIntoTheBundleFailsTheStepEachTime() {
    trust("/usr/local/share/ca-certificates/corp.crt");
    newcomer.tool("update-ca-certificates", "exit 0\n");

    for (int run = 0; run < 2; run++) {
      assertThatThrownBy(this::bring).hasMessageContaining("not in this host's bundle");
    }
  }

  @Test
  void networkManagerIsReloadedAlsoIfARunWasCutOffBeforeThat() {
    donor.file("/etc/NetworkManager/conf.d/calico.conf", "[keyfile]\n");
    donor.file("/etc/NetworkManager/conf.d/k8s.conf", "[keyfile]\n");
    newcomer.tool("systemctl", "[ \"$1\" != reload ]\n");
    assertThatThrownBy(this::bring).hasMessageContaining("load the changed files");
    newcomer.tool("systemctl", "echo \"$*\" >>/run/told\n");

    bring();

    assertThat(newcomer.has("/etc/NetworkManager/conf.d/k8s.conf")).isTrue();
    assertThat(newcomer.text("/run/told")).contains("reload NetworkManager\n");
  }

  @Test
  void theToolsOfThePodNetworkAndHelmArriveAlsoIfTheirOwnerHasNoName() throws IOException {
    List<String> tools = List.of("calicoctl", "calicoctl.sh", "helm", "cilium");
    tools.forEach(tool -> donor.tool(tool, "exit 0\n"));
    Files.setAttribute(donor.path("/usr/local/bin/helm"), "unix:uid", 54321);

    bring();

    assertThat(tools).allMatch(tool -> Files.isExecutable(newcomer.path("/usr/local/bin/" + tool)));
    assertThat(Files.getAttribute(newcomer.path("/usr/local/bin/helm"), "unix:uid")).isEqualTo(0);
  }

  @Test
  void aFolderOfTheInventoryArrivesWithoutKeysAndFilesThatNameTheDonor() {
    donor.file("/etc/agent/a b/shared.conf", "for all\n");
    donor.file("/etc/agent/node.conf", "listen 10.200.70.14\n");
    donor.file("/etc/agent/tls.pem", KEY);
    extras = List.of("/etc/agent");

    assertThat(notes(bring()))
        .contains("/etc/agent/node.conf (it names this host), /etc/agent/tls.pem (a private key)");
    assertThat(newcomer.has("/etc/agent/a b/shared.conf")).isTrue();
    assertThat(newcomer.has("/etc/agent/node.conf") || newcomer.has("/etc/agent/tls.pem"))
        .isFalse();

    extras = List.of("/etc/agent", "/etc/agent/node.conf", "/etc/agent/tls.pem");

    assertThat(notes(bring()))
        .doesNotContain("does not copy")
        .contains("address of k8s-node4: /etc/agent/node.conf");
    assertThat(newcomer.text("/etc/agent/node.conf")).isEqualTo("listen 10.200.70.14\n");
    assertThat(newcomer.text("/etc/agent/tls.pem")).isEqualTo(KEY);
  }

  @Test
  void aNodeFileThatTheInventoryNamesIsStillRewritten() {
    extras = List.of("/etc/kubernetes/kubelet.env");

    assertThat(notes(bring())).doesNotContain("copied unchanged");
    assertThat(newcomer.text("/etc/kubernetes/kubelet.env")).contains("k8s-node6");
  }

  @ParameterizedTest
  @CsvSource({
    "/opt/none, is not there",
    "/etc/ssh/ssh_host_rsa_key, belongs to this host alone",
    "/opt/link, belongs to this host alone",
    "/opt/many, has more than 1000 files",
    "/opt/large, 'has 600 MB, more than 500 MB'"
  })
  void aPathThatCannotBeCopiedLeavesTheHostOut(String path, String why) throws IOException {
    donor.file("/etc/ssh/ssh_host_rsa_key", KEY);
    try (var large = new RandomAccessFile(donor.file("/opt/large/it", "").toFile(), "rw")) {
      large.setLength(600_000_000);
    }
    Files.createSymbolicLink(donor.path("/opt/link"), Path.of("../etc/hosts"));
    for (int i = 0; path.endsWith("many") && i <= 1000; i++) {
      donor.file("/opt/many/" + i, "");
    }
    extras = List.of(path);

    assertThat(plan().leftOut())
        .singleElement()
        .satisfies(out -> assertThat(out.what()).contains(path, "k8s-node4").endsWith(why));
  }

  @Test
  void whatWasBroughtIsTakenAwayAndWhatTheHostHadComesBack() throws IOException {
    registryFiles();
    donor.file(HOSTS_TOML, "client = '" + at("/opt/pki/client.key") + "'");
    donor.file("/etc/hosts", "10.1.0.1 r.example\n");
    String calico = "[keyfile]\nunmanaged-devices=interface-name:cali*\n";
    donor.file("/etc/NetworkManager/conf.d/calico.conf", calico);
    newcomer.file("/etc/NetworkManager/conf.d/calico.conf", calico);
    donor.file("/etc/multipath.conf", "the donor's");
    mode(newcomer.file("/etc/multipath.conf", "its own"), "rw-r-----");
    newcomer.file("/opt/pki/other", "its own");
    extras = List.of("/etc/multipath.conf");
    bring();
    donor.file("/etc/multipath.conf", "the donor's second");
    bring();

    for (int run = 0; run < 2; run++) {
      new Brought(newcomer).takeAway();

      assertThat(newcomer.has("/opt/pki/client.key")).isFalse();
      assertThat(newcomer.has("/etc/containerd/certs.d")).isFalse();
      assertThat(newcomer.has("/etc/containerd/config.toml")).isTrue();
      assertThat(newcomer.text("/opt/pki/other")).isEqualTo("its own");
      assertThat(mode(newcomer.path("/opt/pki"))).isEqualTo("rwxr-xr-x");
      assertThat(newcomer.text("/etc/multipath.conf")).isEqualTo("its own");
      assertThat(mode(newcomer.path("/etc/multipath.conf"))).isEqualTo("rw-r-----");
      assertThat(newcomer.text("/etc/NetworkManager/conf.d/calico.conf")).isEqualTo(calico);
      assertThat(newcomer.text("/etc/hosts")).isEqualTo(OWN_HOSTS);
    }
  }

  @Test
  void linesOfEtcHostsSurviveABootAsTextUntilTheHostLeaves() {
    assumeTrue(CloudInit.canBoot(newcomer), "Jinja is not on this machine");
    CloudInit.manages(newcomer, "127.0.0.1 localhost\n");
    String before = newcomer.text("/etc/hosts");
    donor.file(HOSTS_TOML, "");
    donor.file(
        "/etc/hosts",
        """
        10.1.0.1 r.example
        # Ansible inventory hosts BEGIN
        10.1.0.7 n{{6*7}}
        # Ansible inventory hosts END
        """);

    bring();

    assertThat(CloudInit.boot(newcomer)).contains("10.1.0.1 r.example\n", "10.1.0.7 n6*7\n");
    new Brought(newcomer).takeAway();
    assertThat(CloudInit.boot(newcomer)).isEqualTo(before);
  }

  @Test
  void linesThatOthersAddedToEtcHostsStay() {
    donor.file("/etc/hosts", "10.1.0.3 app.example\n");
    bring();
    newcomer.must("echo '10.2.2.2 later' >>/etc/hosts", Duration.ofSeconds(10));

    new Brought(newcomer).takeAway();

    assertThat(newcomer.text("/etc/hosts")).isEqualTo(OWN_HOSTS + "10.2.2.2 later\n");
  }

  private Plan plan() {
    Clusters cluster = new Clusters().seen("k8s-node6", 16);
    cluster.models.put("k8s-node4", ModelProbe.read(donor, "k8s-node4", extras));
    String list = extras.stream().map("'%s'"::formatted).collect(Collectors.joining(","));
    ClusterSpec spec =
        Specs.workers(
            "k8s-node4 ip=10.200.70.14",
            "k8s-node6 ip=10.200.70.16 kubegraft_extra_files=\"[" + list + "]\"");
    return Planner.plan(spec, cluster.state(), cluster.models(), Scope.everything());
  }

  private static CopyNodeFiles files(Plan plan) {
    assertThat(plan.leftOut()).isEmpty();
    return plan.steps().stream()
        .map(Step::action)
        .filter(CopyNodeFiles.class::isInstance)
        .map(CopyNodeFiles.class::cast)
        .findFirst()
        .orElseThrow();
  }

  private Plan bring() {
    Plan plan = plan();
    NodeFiles work =
        new NodeFiles(new CopyRoutes(Map.of()), new DonorFiles(), donor, newcomer, files(plan));
    assertThat(work.check()).isFalse();
    work.act(QUIET);
    work.verify(QUIET);
    assertThat(work.check()).isTrue();
    return plan;
  }

  private static List<String> paths(Plan plan) {
    return files(plan).writes().stream().map(PlannedFile::path).toList();
  }

  private static String notes(Plan plan) {
    return plan.notes().stream().map(Note::text).collect(Collectors.joining("\n"));
  }

  /// What a file of the donor says to name that path.
  private String at(String path) {
    return donor.path(path).toString();
  }

  private static void mode(Path file, String mode) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
