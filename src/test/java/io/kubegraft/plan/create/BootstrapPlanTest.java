package io.kubegraft.plan.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.layout.BackedUpCluster;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.layout.Blueprints;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.host.NodeBaseline;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.view.plan.PlanJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BootstrapPlanTest {
  private static final String X86_64_V2 = "fpu pni ssse3 cx16 sse4_1 sse4_2 popcnt lahf_lm";
  private static final CreationState BLANK = blank(X86_64_V2, "");

  private String inventory = Blueprints.inventory("h1", "h2", "h4 h5");
  private String network = "cilium";
  private String variables = "";
  private Optional<BackedUpCluster> backup = Optional.empty();
  private final Map<String, Consumer<Sample>> facts = new HashMap<>();
  private final Map<String, CreationState> states = new HashMap<>();
  private final Map<String, Reach> ports = new HashMap<>();
  private final SortedMap<String, Problem> unread = new TreeMap<>();

  private static CreationState blank(String cpuFlags, String trustedSources) {
    return new CreationState(
        CreationState.Stage.NONE,
        "",
        "",
        "",
        "",
        false,
        true,
        Stream.of(cpuFlags.split(" ", -1)).filter(it -> !it.isEmpty()).toList(),
        List.of(trustedSources.split(" ", -1)));
  }

  private Blueprint blueprint() {
    return Blueprint.of(
        Blueprints.read(inventory, "kube_network_plugin: " + network + ", " + variables),
        Blueprint.DEFAULT_VERSION,
        backup);
  }

  private CreateFindings findings() {
    Blueprint blueprint = blueprint();
    SortedMap<String, CreateFindings.Found> hosts = new TreeMap<>();
    blueprint.hosts().forEach(host -> hosts.put(host.name(), found(host.name())));
    hosts.keySet().removeAll(unread.keySet());
    return CreateFindings.of(blueprint, new HostAnswers<>(hosts, unread));
  }

  private Plan plan() {
    Blueprint blueprint = blueprint();
    CreateFindings found = findings();
    List<Refusal> refusals = CreateAdmission.ofHosts(found);
    if (refusals.isEmpty()) {
      Map<String, Map<String, Reach>> reaches = new HashMap<>();
      CreateAdmission.connections(found)
          .forEach((host, all) ->
              reaches.put(
                  host,
                  all.stream()
                      .collect(
                          Collectors.toMap(
                              port -> port, port -> ports.getOrDefault(port, Reach.REFUSED)))));
      refusals =
          CreateAdmission.ofConnections(
              new CreateFindings(found.blueprint(), found.hosts(), reaches));
    }
    return refusals.isEmpty()
        ? BootstrapPlan.plan(
            new CreateInput(blueprint, List.of()),
            found,
            new CreateArtifacts(
                Map.of("amd64", bundle("amd64"), "arm64", bundle("arm64")),
                Map.of(),
                List.of(),
                List.of(),
                List.of()))
        : Plan.refused(refusals);
  }

  private CreateFindings.Found found(String host) {
    int number = Integer.parseInt(host.substring(1));
    return new CreateFindings.Found(
        Sample.facts(it -> {
          it.hostname = host;
          it.machineId = Clusters.machineId(number);
          it.productUuid = "";
          it.addresses = Set.of("10.0.0." + number);
          it.network =
              new HostFacts.Network(Map.of("10.0.0." + number, 24), it.addresses, Optional.empty());
          NodeBaseline.modules(true).forEach(module -> it.modules.putIfAbsent(module, false));
          facts.getOrDefault(host, _ -> {}).accept(it);
        }),
        states.getOrDefault(host, BLANK),
        Optional.of(new HostPods(Map.of("1", "default/old", "2", "default/new"), true)));
  }

  static Bundle bundle(String architecture) {
    Function<String, ReleasedFile> file =
        name ->
            new ReleasedFile(
                name,
                architecture + "/" + name,
                "",
                1,
                Optional.of(name).filter(it -> it.contains(":")));
    return new Bundle(
        "v1.35.4",
        "releases",
        architecture,
        Map.of(
            Bundle.Use.RUNTIME, List.of(file.apply("runc")),
            Bundle.Use.NODE, List.of(file.apply("kubelet"), file.apply("pause:1")),
            Bundle.Use.CONTROL_PLANE, List.of(file.apply("kube-apiserver:1")),
            Bundle.Use.ETCD, List.of(file.apply("etcd"))));
  }

  /// As a kill during kubeadm init leaves them.
  private void interrupted() {
    states.put("h1", claimed("ca", "etcd-ca", ""));
    states.put("h2", claimed("", "etcd-ca", ""));
    facts.put("h1", it -> it.kubeletCa = Optional.of(Sample.CA));
    facts.put("h2", it -> it.etcdData = true);
  }

  private CreationState claimed(String ca, String etcdCa, String apiServer) {
    return new CreationState(
        CreationState.Stage.BOOTSTRAP,
        blueprint().identity(),
        ca,
        etcdCa,
        apiServer,
        false,
        true,
        List.of(),
        List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "h1, h1, h1",
    "h1 h2 h3, h1 h2 h3, h1 h2 h3",
    "h1 h2, h6 h7 h8, h4 h5",
    "h1, h4, h4 h5"
  })
  void everyTopologyIsClaimedFirstAndHasItsCasBeforeAnyData(
      String planes, String etcd, String workers) {
    inventory = Blueprints.inventory(planes, etcd, workers);
    facts.put("h5", it -> it.architecture = "arm64");

    Plan plan = plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.disruptions()).isEmpty();
    for (String member : etcd.split(" ", -1)) {
      assertThat(Plans.before(plan, "etcd-bootstrap/" + member))
          .contains("cluster-keys/h1", "etcd-certificates/h1");
      assertThat(Plans.before(plan, "init/h1")).contains("etcd-bootstrap/" + member);
      assertThat(plan.steps())
          .filteredOn(step -> !step.action().kind().matches("prepare|claim"))
          .allSatisfy(step ->
              assertThat(Plans.before(plan, step.id())).contains("claim/h1", "claim/" + member));
    }
    assertThat(uploads(plan, "h.*")).doesNotHaveDuplicates();
  }

  private static List<String> uploads(Plan plan, String hosts) {
    return plan.steps().stream()
        .filter(step -> step.host().matches(hosts))
        .flatMap(step ->
            step.action() instanceof CreateAction.Upload(var release)
                ? release.files().stream()
                : Stream.empty())
        .map(ReleasedFile::source)
        .toList();
  }

  @Test
  void eachHostGetsItsOwnArchitectureAndNoWorkerHoldsUpTheOthers() {
    facts.put("h5", it -> it.architecture = "arm64");

    Plan plan = plan();

    assertThat(uploads(plan, "h4")).isEmpty();
    assertThat(uploads(plan, "h5")).containsExactlyInAnyOrder("arm64/runc", "arm64/pause:1");
    assertThat(Plans.before(plan, "bootstrapped/h1")).noneMatch(id -> id.matches(".*/h[45].*"));
  }

  @Test
  void hostsAndGroupsAreAllTheInput() {
    inventory = inventory.replaceAll(" ip=.*", "");

    assertThat(Plans.action(plan(), "init/h1").inWords()).contains("10.0.0.1:6443");
  }

  static Stream<Arguments> unfitWorkers() {
    return Stream.of(
        unfit("existing cluster", it -> it.kubeletCa = Optional.of(Sample.CA)),
        unfit("existing cluster", it -> it.etcdData = true),
        unfit("existing cluster", it -> it.pods = true),
        unfit("clock", it -> it.skewMillis = 60_000),
        unfit("cloned machine", it -> it.machineId = Clusters.machineId(4)),
        unfit("in use: 10250", it -> it.listening.add(10250)),
        unfit("module ip_vs", it -> it.noModules.add("ip_vs")),
        unfit("amd64 or arm64", it -> it.architecture = "s390x"),
        unfit(
            "overlaps 10.233.70.1/24",
            it ->
                it.network =
                    new HostFacts.Network(Map.of("10.233.70.1", 24), Set.of(), Optional.empty())));
  }

  private static Arguments unfit(String because, Consumer<Sample> spoil) {
    return Arguments.of(because, spoil);
  }

  @ParameterizedTest
  @MethodSource("unfitWorkers")
  void oneUnfitHostRefusesEverything(String because, Consumer<Sample> spoil) {
    variables = "kube_proxy_mode: ipvs";
    assertThat(plan().refusals()).isEmpty();
    facts.put("h5", spoil);

    Plans.assertRefused(plan(), because);
  }

  @Test
  void everyProxyModeLoadsConnectionTracking() {
    assertThat(Plans.action(plan(), "prepare/h4").inWords()).contains("module nf_conntrack");
  }

  @ParameterizedTest
  @CsvSource({
    "calico, h5, amd64, fpu pni cx16 lahf_lm, 'no popcnt, ssse3, sse4_1, sse4_2'",
    "calico, h5, amd64, '', unknown",
    "calico, h5, arm64, '',",
    "calico, h2, amd64, fpu,",
    "flannel, h5, amd64, fpu,"
  })
  void calicoNeedsX8664V2OnItsAmd64Nodes(
      String plugin, String host, String architecture, String flags, @Nullable String found) {
    network = plugin;
    facts.put(host, it -> it.architecture = architecture);
    states.put(host, blank(flags, ""));

    assertThat(CreateAdmission.ofHosts(findings()))
        .extracting(it -> it.what().lines().toList().getLast())
        .isEqualTo(
            found == null
                ? List.of()
                : List.of("CPU: found " + found + ", expected x86-64-v2 for Calico"));
  }

  private void firewalldOn(String... hosts) {
    Stream.of(hosts).forEach(host -> facts.put(host, it -> it.firewalls.add("firewalld")));
  }

  @ParameterizedTest
  @CsvSource({
    "'', false",
    "10.233.64.0/24, false",
    "10.0.0.0/24, false",
    "10.0.0.0/24 10.233.64.0/18, true",
    "0.0.0.0/0, true"
  })
  void aFirewalldThatStaysMustTrustThePodSubnet(String sources, boolean accepted) {
    firewalldOn("h1", "h2", "h4");
    states.put("h1", blank("", "10.233.64.0/18"));
    states.put("h4", blank("", sources));

    if (accepted) {
      assertThat(plan().refusals()).isEmpty();
    } else {
      Plans.assertRefused(plan(), "h4: firewalld does not trust the pod subnet 10.233.64.0/18");
    }
  }

  @Test
  void aFirewalldThatThePlanTurnsOffIsNoObstacle() {
    firewalldOn("h4", "h5");

    assertThat(plan().refusals()).isEmpty();
  }

  @Test
  void theAdviceForFirewalldOpensEverythingThatEachHostNeeds() {
    network = "calico";
    firewalldOn("h1", "h2", "h4");

    assertThat(plan().refusals().getFirst().next().inWords(Operator.unknown()))
        .startsWith(
            """
            ssh h1 'firewall-cmd --permanent --add-port=6443/tcp --add-port=10250/tcp --add-port=4789/udp\
             && firewall-cmd --permanent --zone=trusted --add-source=10.233.64.0/18 && firewall-cmd --reload'
            ssh h2 'firewall-cmd --permanent --add-port=2379-2380/tcp && firewall-cmd --reload'
            ssh h4 'firewall-cmd --permanent --add-port=10250/tcp --add-port=4789/udp\
             && firewall-cmd --permanent --zone=trusted --add-source=10.233.64.0/18 && firewall-cmd --reload'
            alternatively\
            """);
  }

  @Test
  void anUnreachableHostRefusesEverything() {
    unread.put("h5", new Problem(Code.SSH_UNREACHABLE, "no route", Next.apply()));

    Plans.assertRefused(plan(), "no route");
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1:6443", "10.0.0.2:2379", "10.0.0.2:2380", "10.0.0.5:10250"})
  void aClosedPortIsRefused(String port) {
    ports.put(port, Reach.SILENT);

    Plans.assertRefused(plan(), port + " can't be reached");
  }

  @Test
  void anInterruptedRunResumesWithOtherFlagsButNotWithAnotherSubnet() {
    interrupted();
    variables = "kube_kubeadm_apiserver_extra_args: {v: 2}";
    assertThat(plan().steps()).extracting(Step::id).contains("init/h1");

    variables = "kube_pods_subnet: 10.8.0.0/16";
    Plans.assertRefused(plan(), "an interrupted create used another");
  }

  @Test
  void etcdsDataNeverGetsASecondCa() {
    interrupted();
    states.remove("h1");
    facts.remove("h1");

    Plans.assertRefused(plan(), "h2: found data that does not match");
  }

  @Test
  void aWipedSignerDoesNotGenerateASecondEtcdCa() {
    interrupted();
    states.remove("h2");
    facts.remove("h2");

    Plans.assertRefused(plan(), "h1: found data that does not match");
  }

  @Test
  void aStaleMarkerClaimsNeitherAnotherEtcdNorAnUpgradedCluster() {
    interrupted();
    states.put("h2", claimed("", "another", ""));
    states.put("h1", claimed("ca", "etcd-ca", "v1.36.0"));

    Plans.assertRefused(plan(), "h1, h2: found data that does not match");
  }

  private void rebuilding() {
    backup = Optional.of(Blueprints.backup(Blueprints.kubeadmFiles()));
    facts.put(
        "h4",
        it -> {
          it.kubeletCa = Optional.of("ca.crt");
          it.kubeletServer = Optional.of("https://10.0.0.9:6443");
        });
  }

  @Test
  void aSurvivingWorkerIsOnlyReconnectedAndKeepsThePodsOfTheBackup() {
    rebuilding();

    Plan plan = plan();

    assertThat(plan.steps())
        .filteredOn(step -> step.host().equals("h4"))
        .extracting(Step::id)
        .containsExactly("stop-pods/h4", "kubeconfigs/h4", "node-restart/h4", "network-restart/h4");
    assertThat(Plans.action(plan, "stop-pods/h4"))
        .isEqualTo(new BackupAction.StopPods(List.of("1")));
    assertThat(Plans.action(plan, "adopt/h1"))
        .isEqualTo(new CreateAction.Adopt(List.of("h1", "h4"), List.of("h5"), "10.0.0.1:6443"));
    assertThat(Plans.before(plan, "cluster-keys/h1")).contains("restore-files/h1");
    assertThat(plan.steps())
        .extracting(step -> step.action().kind())
        .doesNotContain("etcd-ca", "manifest", "chart", "enable-webhooks");
    assertThat(Plans.action(plan, "init/h1").inWords()).doesNotContain("webhooks");
  }

  @ParameterizedTest
  @CsvSource({"mutating, false", "validating, false", "validating, true"})
  void webhooksAreOffUntilTheWorkersAreReconnectedAndOnBeforeAnyNodeJoins(
      String kind, boolean resumed) {
    rebuilding();
    backup =
        Optional.of(
            Blueprints.backup(Blueprints.kubeadmFiles(), kind + "webhookconfigurations/policy"));
    variables = "loadbalancer_apiserver: {address: 10.0.0.100}";
    if (resumed) {
      interrupted();
      states.put("h1", claimed("ca", "etcd-ca", blueprint().kubernetes().toString()));
    }

    Plan plan = plan();

    assertThat(Plans.action(plan, "init/h1").inWords()).contains("admission webhooks disabled");
    assertThat(Plans.before(plan, "enable-webhooks/h1"))
        .contains("adopt/h1", "network-restart/h4", "node-ready/h1");
    assertThat(Plans.before(plan, "load-balancer/h1/2")).contains("enable-webhooks/h1");
    assertThat(Plans.before(plan, "bootstrapped/h1")).contains("load-balancer/h1/2");
    assertThat(plan.notes()).anyMatch(it -> it.text().contains("webhooks are disabled until"));
    assertThat(((CreateAction.WriteFiles) Plans.action(plan, "configure/h1")).files())
        .noneMatch(file -> file.text().contains("AdmissionWebhook"));
  }

  @Test
  void aWorkerOfAnotherClusterIsNoSurvivor() {
    rebuilding();
    facts.put("h5", it -> it.kubeletCa = Optional.of(Sample.CA));

    Plans.assertRefused(plan(), "h5: found data");
  }

  @Test
  void noRebuildWhileAnOldMemberRespondsOrIsUnknown() {
    rebuilding();
    ports.put("10.0.0.9:2379", Reach.OPEN);

    Plans.assertRefused(plan(), "still responds");
    assertThat(OldServers.refusal("h1", List.of("10.0.0.9:2379"), Map.of())).isPresent();
  }

  @Test
  void aPlanShowsNoPassword() {
    variables = "https_proxy: 'http://me:hunter2@proxy.test', cilium_extra_values: {key: hunter2}";

    assertThat(PlanJson.renderWithFiles(plan(), Operator.unknown(), Optional.empty()))
        .contains("http-proxy.conf")
        .doesNotContain("hunter2");
  }
}
