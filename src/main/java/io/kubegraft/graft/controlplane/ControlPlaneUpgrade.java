package io.kubegraft.graft.controlplane;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.cluster.controlplane.KubeadmPermission;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.graft.join.KubeadmOutput;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.NeededImages;
import io.kubegraft.graft.step.SoleManifests;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.KubeadmPermissions;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.host.KubeadmPatches;
import io.kubegraft.observe.host.SettingsProbe;
import io.kubegraft.plan.controlplane.SecondManifests;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.step.UpgradeAction.ControlPlane;
import io.kubegraft.plan.upgrade.KubeadmFlags;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import io.kubegraft.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Upgrades a control plane with the new release's own kubeadm.
///
/// 1. Nothing begins before every other API server is ready and all of etcd is healthy.
/// 2. kubeadm changes one static pod after the other, and puts all of them back if one does not
///    come up. Its preflight is left out: it starts a Job with an image that hosts without a
///    registry can't have, and refuses what the plan has looked at. So are its CoreDNS and
///    kube-proxy, which would replace the cluster's own, and its etcd, which has steps of its own.
///    The pods keep the proxy variables that they have ({@link PodProxies}), and the kubelet its
///    settings ({@link KeptKubeletConfig}). A phase that would undo somebody's change of a role or
///    binding is left out, too. Before 1.31, kubeadm can't leave anything out ({@link
///    ManifestUpgrade}).
/// 3. After the last control plane kube-proxy gets the new image ({@link KubeProxyUpgrade}).
/// 4. Done is: the cluster shows all of them at the new version, and every API server is ready.
///
/// Broken off at any moment, it is done again as a whole: kubeadm skips what is as it should be.
public final class ControlPlaneUpgrade implements Work {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// kubeadm waits five minutes for each of three pods.
  private static final Duration KUBEADM_LIMIT = Duration.ofMinutes(20);

  private static final Duration LIMIT = KUBEADM_LIMIT.plusMinutes(1);
  private static final Duration SHOWN_LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration TO_SHOW = Duration.ofSeconds(1);

  private static final System.Logger LOG = System.getLogger(ControlPlaneUpgrade.class.getName());

  private final KubeApi api;
  private final ControlPlanes planes;
  private final Host host;
  private final ControlPlane action;

  public ControlPlaneUpgrade(KubeApi api, ControlPlanes planes, Host host, ControlPlane action) {
    this.api = api;
    this.planes = planes;
    this.host = host;
    this.action = action;
  }

  @Override
  public boolean check() {
    return missing().isEmpty() && !isKubeProxysTurn();
  }

  private Optional<String> missing() {
    RunningVersions running = api.releases().read();
    if (!running.isAt(action.nodeName(), action.version())) {
      return Optional.of(
          host.name()
              + ": the API shows "
              + String.join(", ", running.controlPlanes().getOrDefault(action.nodeName(), Set.of()))
              + " there");
    }
    if (!api.settings().kubernetesVersion().equals(action.version())) {
      return Optional.of("kubeadm-config is at " + api.settings().kubernetesVersion());
    }
    return Optional.empty();
  }

  /// It must not be newer than any API server.
  private boolean isKubeProxysTurn() {
    RunningVersions running = api.releases().read();
    return running.kubeProxy().filter(it -> !it.equals(action.version())).isPresent()
        && running.controlPlanes().containsKey(action.nodeName())
        && running.controlPlanes().keySet().stream()
            .allMatch(node -> running.isAt(node, action.version()));
  }

  private String image(String repository, String program) {
    return repository + "/" + program + ":" + action.version();
  }

  @Override
  public String act(Progress progress) {
    KubeProxyUpgrade kubeProxy =
        new KubeProxyUpgrade(api, Version.parse(action.version()).orElseThrow());
    kubeProxy.settle(progress);
    progress.at("waiting for all API servers and etcd");
    List<ApiServer> servers = planes.apiServers();
    HealthGate gate = new HealthGate(planes, PATIENCE, progress);
    gate.pass(servers, "before " + host.name() + "'s control plane is upgraded");
    String repository = api.releases().read().repository();
    NeededImages.demand(
        host,
        Stream.of(Component.Name.values()).map(name -> image(repository, name.program())).toList());
    SoleManifests.demand(host, SecondManifests.OF_KUBEADM);
    KubeadmFlags.refusal(host.name(), SettingsProbe.kubeadm(host), minor())
        .ifPresent(why -> {
          throw new StepException(why.code(), why.what(), why.next());
        });
    if (action.stacked()) {
      pinEtcd();
    }
    Thread showing = Thread.ofVirtual().start(this::show);
    try {
      if (minor().compareTo(UpgradeAction.FIRST_BY_KUBEADM) < 0) {
        new ManifestUpgrade(api, planes, host, action).run(progress);
        configure(action.version());
      } else {
        progress.at("kubeadm upgrade");
        StaticPod server = new StaticPod(host, StaticPod.API_SERVER);
        int port = new ApiServerManifest(host.name(), server.manifest(Code.UPGRADE).text()).port();
        server.whileChangedBy(() -> upgrade(progress), port, KUBEADM_LIMIT);
      }
    } finally {
      showing.interrupt();
    }
    await(progress);
    gate.pass(servers, "after " + host.name() + "'s control plane was upgraded");
    Optional<String> untried =
        isKubeProxysTurn()
            ? kubeProxy.roll(image(repository, "kube-proxy"), progress)
            : Optional.empty();
    return Step.withNotes(action.version(), untried.stream().toList());
  }

  /// The new kubeadm would give a control plane that joins another etcd than the others have.
  private void pinEtcd() {
    String tag =
        host.must(
                "sed -n 's/^[ -]*image: *[^ @]*:\\([^ @:/]*\\).*/\\1/p' /etc/kubernetes/manifests/etcd.yaml",
                PATIENCE)
            .strip();
    if (tag.matches("[\\w.-]+")) {
      change(configuration -> configuration.setEtcdTag(tag));
    }
  }

  /// A kubelet starts a new static pod, and shows it in the API, when something happens to the old
  /// one's mirror there, or much later; and kubeadm waits for it each time.
  private void show() {
    for (int turn = 0; ; turn++) {
      try {
        Clock.SYSTEM.sleep(TO_SHOW);
        api.staticPods().touchOlder(action.nodeName(), action.version(), turn);
      } catch (InterruptedException e) {
        return;
      } catch (KubernetesClientException | ObserveException e) {
        // The API server is away for a moment, or somebody else has changed the pod: next time.
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
      }
    }
  }

  /// A kubeadm reads no configuration that names a version two minors older than itself, so a
  /// borrowed one is shown the new version beforehand.
  private void upgrade(Progress progress) {
    String before = api.settings().kubernetesVersion();
    if (!action.borrowsKubeadm() || before.equals(action.version())) {
      catchUp(before);
      kubeadm(progress);
      return;
    }
    configure(action.version());
    try {
      kubeadm(progress);
    } catch (StepException failure) {
      try {
        if (api.releases().read().controlPlanes().values().stream()
            .noneMatch(versions -> versions.contains(action.version()))) {
          configure(before);
        }
      } catch (KubernetesClientException | ObserveException e) {
        // kubeadm's own words say more, and the next run works with either version.
        failure.addSuppressed(e);
      }
      throw failure;
    }
  }

  /// The kubeadm of the last pass was killed after it had changed the pods of the only control
  /// plane, and before it wrote their version down.
  private void catchUp(String written) {
    if (Version.parse(written).filter(it -> it.minor().next().compareTo(minor()) < 0).isPresent()) {
      api.releases().read().controlPlanes().values().stream()
          .flatMap(Set::stream)
          .flatMap(version -> Version.parse(version).stream())
          .min(Version::compareTo)
          .ifPresent(oldest -> configure(oldest.toString()));
    }
  }

  private Minor minor() {
    return Version.parse(action.version()).orElseThrow().minor();
  }

  private void configure(String version) {
    change(configuration -> configuration.setVersion(version));
  }

  private void change(Consumer<ClusterConfiguration> change) {
    api.configMaps()
        .changeClusterConfiguration(text -> {
          ClusterConfiguration configuration = ClusterConfiguration.of(text);
          change.accept(configuration);
          return configuration.text();
        });
  }

  private void kubeadm(Progress progress) {
    Optional<String> own = KubeadmPatches.folderOn(host);
    List<String> skipped = action.first() ? undoingPhases() : List.of();
    if (skipped.contains(KubeadmPermission.OF_TOKENS) && bindsApiServers()) {
      api.kubeadmPermissions().letApiServersAskKubelets();
    }
    try (PodProxies.Patches patches =
        PodProxies.on(host).asPatchesOn(host, own, KeptKubeletConfig.asPatch(host))) {
      kubeadm(patches.folder().or(() -> own), skipped, progress);
    }
    if (skipped.contains(KubeadmPermission.OF_KUBEADM_CONFIG)) {
      configure(action.version());
    }
  }

  /// What they would write never comes back, so a kill leaves nothing to be deleted again.
  private List<String> undoingPhases() {
    ClusterSettings settings = api.settings();
    return api.kubeadmPermissions().changed().stream()
        .filter(it -> it.canStay(settings))
        .map(KubeadmPermission::phase)
        .distinct()
        .toList();
  }

  /// No version tells: patch releases have brought that binding to older kubeadms.
  private boolean bindsApiServers() {
    return host.run(
            Script.of("look for a binding in kubeadm")
                .with("binding", KubeadmPermissions.TO_KUBELETS)
                .with("kubeadm", UpgradeAction.folder(action.version()) + "/" + action.kubeadm())
                .then("grep -qF -e \"$binding\" \"$kubeadm\""),
            PATIENCE)
        .ok();
  }

  private void kubeadm(Optional<String> patches, List<String> skipped, Progress progress) {
    List<String> words =
        action.first() ? List.of("apply", action.version(), "--yes") : List.of("node");
    String command = action.kubeadm() + " upgrade " + String.join(" ", words);
    // Nothing is required, so kubeadm is never stopped: it must get to its own rollback.
    Diagnosis diagnosis = Diagnosis.of(host, Scope.STATIC_PODS);
    Output output =
        diagnosis.runKubeadm(
            Script.of("kubeadm upgrade", "graft/controlplane/kubeadm-upgrade.sh")
                .with("folder", UpgradeAction.folder(action.version()))
                .with("kubeadm", action.kubeadm())
                .with("skipped", String.join(",", skipped))
                .with("seconds", KUBEADM_LIMIT)
                .with(
                    "certificates",
                    action.stacked() ? "etcd-server etcd-peer etcd-healthcheck-client" : "")
                .arguments(
                    Stream.concat(words.stream(), patches.map("--patches="::concat).stream())
                        .toList()),
            LIMIT,
            () -> "kubeadm upgrade",
            progress);
    LOG.log(System.Logger.Level.INFO, "{0}: {1}\n{2}", host.name(), command, output.stdout());
    if (!output.ok()) {
      throw new StepException(
          Code.UPGRADE,
          "%s: `%s` failed (exit status %s)%s\n%s"
              .formatted(
                  host.name(),
                  command,
                  output.exit(),
                  diagnosis.explanation(),
                  KubeadmOutput.reasonFirst(output.stdout())),
          Next.on(host.name(), "tail -n 30 /var/log/pods/kube-system_kube-*/*/*.log")
              .as("shows the log of what did not start")
              .thenApply());
    }
  }

  private void await(Progress progress) {
    new Waiting(SHOWN_LIMIT, PAUSE, progress)
        .diagnosing(Diagnosis.of(host, Scope.STATIC_PODS))
        .until(
            this::missing,
            Code.UPGRADE,
            Next.kubectl("-n kube-system get pods -l tier=control-plane -o wide").thenApply());
  }

  @Override
  public void verify(Progress progress) {
    await(progress);
    new Waiting(SHOWN_LIMIT, PAUSE, progress)
        .diagnosing(Diagnosis.of(host, Scope.NODE))
        .until(
            () ->
                api.nodes()
                    .named(action.nodeName())
                    .filter(node -> !node.ready().isHealthy())
                    .map(Node::readiness),
            Code.UPGRADE,
            Next.kubectl("describe node " + action.nodeName()).thenApply());
  }
}
