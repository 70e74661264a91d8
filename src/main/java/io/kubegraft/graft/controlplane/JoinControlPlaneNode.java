package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.UrlHost;
import io.kubegraft.graft.join.BootstrapToken;
import io.kubegraft.graft.join.JoinConfig;
import io.kubegraft.graft.join.JoinFile;
import io.kubegraft.graft.join.NodeArrival;
import io.kubegraft.graft.join.Registration;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.KubeconfigFile;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.host.ControlPlaneProbe;
import io.kubegraft.observe.host.ModelProbe;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.ControlPlaneAction.JoinControlPlane;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import io.kubegraft.time.Deadline;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// `kubeadm join` of a control plane.
///
/// 1. Nothing begins before every other API server is ready and all of etcd is healthy.
/// 2. What control planes share lies on the newcomer already, so kubeadm gets no certificate key
///    and finds nothing to download: no key is ever stored in the cluster.
/// 3. Bootstrap token, JoinConfiguration and kubeconfig as for a worker: files in /run, all gone
///    afterwards.
/// 4. What an earlier try left is judged by whether this host's API server answers. Does it, then
///    the join is finished phase by phase and nothing is taken away. Does it not, then this host's
///    own files of that try go, and kubeadm begins anew; but never where the Node object says that
///    it is a finished control plane, or a node that is none of ours.
/// 5. Its static pods get the proxy variables that the donor's have ({@link PodProxies}).
/// 6. Done is who is ready on its own 127.0.0.1, while all the others still are.
///
/// `kubeadm init` and `kubeadm reset` do not occur here.
public final class JoinControlPlaneNode implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration PATIENCE = Duration.ofSeconds(45);
  private static final Duration READY_LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final String LEFT = "/etc/kubernetes/kubeadm-controlplane.yaml";

  private static final String ETCD_MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

  private static final Next AGAIN = Next.words("fix what it reports").thenApply();
  private static final List<String> PROGRAMS =
      List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

  private final KubeApi api;
  private final ControlPlanes planes;
  private final Host donor;
  private final Host newcomer;
  private final JoinControlPlane action;
  private final Registration registration;
  private final NodeArrival arrival;
  private final Optional<JoiningMember> member;
  private final Duration patience;

  /// @param member of etcd that kubeadm adds beside its API server, where it runs etcd
  public JoinControlPlaneNode(
      KubeApi api,
      ControlPlanes planes,
      Host donor,
      Host newcomer,
      JoinControlPlane action,
      Optional<JoiningMember> member) {
    this(api, planes, donor, newcomer, action, member, PATIENCE);
  }

  /// @param patience how long something is waited for that may only just be starting
  JoinControlPlaneNode(
      KubeApi api,
      ControlPlanes planes,
      Host donor,
      Host newcomer,
      JoinControlPlane action,
      Optional<JoiningMember> member,
      Duration patience) {
    this.member = member;
    this.api = api;
    this.planes = planes;
    this.donor = donor;
    this.newcomer = newcomer;
    this.action = action;
    this.registration = new Registration(action.labels(), action.taints());
    this.arrival = new NodeArrival(api, newcomer, action.nodeName());
    this.patience = patience;
  }

  @Override
  public boolean check() {
    return missing().isEmpty();
  }

  /// What keeps it from being a control plane that has joined.
  private Optional<String> missing() {
    ControlPlaneTraces found = look();
    if (!found.joined()) {
      return Optional.of("there is no /etc/kubernetes/kubelet.conf");
    }
    if (found.port().isEmpty()) {
      return Optional.of("there is no kube-apiserver.yaml in /etc/kubernetes/manifests");
    }
    Optional<Node> node = api.nodes().named(action.nodeName());
    if (node.isEmpty()) {
      return Optional.of("there is no Node " + action.nodeName());
    }
    if (!node.get().controlPlane()) {
      return Optional.of("Node " + action.nodeName() + " has no control-plane label");
    }
    for (var server : wantedServers().entrySet()) {
      String points = found.servers().getOrDefault(server.getKey(), "");
      if (!points.equals(server.getValue())) {
        return Optional.of(
            "%s points to %s, not to %s"
                .formatted(
                    server.getKey(), points.isEmpty() ? "nowhere" : points, server.getValue()));
      }
      if (new KubeconfigFile(newcomer, server.getKey(), Code.JOIN).isRestartDue()) {
        return Optional.of(
            server.getKey() + " was changed, and the component that reads it was not restarted");
      }
    }
    Health ready = planes.readyOn(newcomer, found.port().get());
    return ready.isHealthy()
        ? Optional.empty()
        : Optional.of("its API server is " + ready.inWords());
  }

  /// kubelet.conf is another step's business.
  private Map<String, String> wantedServers() {
    Map<String, String> servers = new LinkedHashMap<>(action.servers());
    servers.keySet().removeIf(path -> path.endsWith("/kubelet.conf"));
    return servers;
  }

  @Override
  public String act(Progress progress) {
    return whileOthersAreHealthy(
        progress,
        () -> {
          JoinConfig config = config();
          progress.at("checking for an earlier join");
          boolean serves = serves(progress);
          if (!serves) {
            refuseWhoIsNoneOfOurs();
          }
          withKubeadm(
              config,
              progress,
              kubeadm -> {
                if (serves) {
                  new BegunJoin(api, newcomer, action.nodeName(), arrival, kubeadm)
                      .finish(look().joined(), config.criSocket(), progress);
                } else {
                  progress.at("removing what an earlier join left");
                  clear();
                  join(
                      kubeadm,
                      "--ignore-preflight-errors=" + String.join(",", action.ignored()),
                      progress);
                }
              });
          arrival.await(progress);
          awaitOwn(config.bindPort(), progress);
          point(progress);
          api.nodes().label(action.nodeName(), registration.apiLabels());
          return serves ? "finished an earlier join" : "joined";
        });
  }

  /// Runs a join between two checks of etcd and of the other API servers.
  String whileOthersAreHealthy(Progress progress, Supplier<String> join) {
    HealthGate gate = new HealthGate(planes, patience, progress);
    progress.at("waiting for all API servers and etcd");
    List<ApiServer> others =
        planes.apiServers().stream()
            .filter(server -> !server.node().equals(action.nodeName()))
            .filter(server -> !isYetToJoin(server))
            .toList();
    gate.pass(others, "before " + newcomer.name() + " joins");
    String result = join.get();
    progress.at("waiting for all API servers and etcd");
    gate.pass(others, "after " + newcomer.name() + " has joined");
    return result;
  }

  JoinConfig config() {
    return JoinConfig.controlPlaneLike(
            ControlPlaneProbe.read(donor).joinConfig().or(this::madeConfig),
            action.nodeName(),
            action.address(),
            action.endpoint(),
            action.caPin(),
            action.taints())
        .in(api.settings().configApiVersion());
  }

  /// Provides a bootstrap token and the configuration file for as long as `use` runs.
  void withKubeadm(JoinConfig config, Progress progress, Consumer<KubeadmJoin> use) {
    // Before the join: a run that is killed while kubeadm goes on would leave a control plane
    // without it.
    newcomer.write(
        LEFT, config.withoutToken().getBytes(StandardCharsets.UTF_8), FileMode.root("640"));
    PodProxies proxy = PodProxies.on(donor).alsoFor(action.address());
    progress.at("creating a bootstrap token");
    try (BootstrapToken token = BootstrapToken.create(api, action.nodeName());
        PodProxies.Patches patches = proxy.asPatchesOn(newcomer, config.patches());
        JoinFile _ =
            JoinFile.write(
                newcomer,
                patches.folder().map(config::patchedFrom).orElse(config).pullingNothing(),
                token)) {
      use.accept(
          new KubeadmJoin(newcomer, token, config.takesPatches() ? "" : proxy.exports(), progress));
    }
  }

  void join(KubeadmJoin kubeadm, String option, Progress progress) {
    member.ifPresent(it -> it.demandRoom(action.nodeName()));
    progress.at("kubeadm join");

    try {
      kubeadm.run(List.of(), () -> member.flatMap(JoiningMember::standing), option);
    } catch (StepException e) {
      throw member.map(it -> it.after(e)).orElse(e);
    }
  }

  /// A plain `kubeadm init` leaves no file that says how it was done.
  private Optional<String> madeConfig() {
    return ModelProbe.read(donor, donor.name())
        .joinConfig()
        .map(text -> "apiVersion: " + api.settings().configApiVersion() + "\n" + text);
  }

  /// What another unfinished join has left may be down; that one's own step mends it. Were it
  /// waited for, two of them would wait for each other.
  private boolean isYetToJoin(ApiServer server) {
    return !planes.ready(server).isHealthy()
        && api.nodes()
            .named(server.node())
            .filter(node -> Grafting.isUnfinished(node) || RoleChange.isUnfinished(node))
            .isPresent();
  }

  /// Whether an earlier try came as far as an API server that answers. One that a kubelet may only
  /// just be starting is waited for: what runs is never cleared away.
  boolean serves(Progress progress) {
    ControlPlaneTraces found = look();
    // Without the etcd beside it an API server answers nobody, however long it is waited for.
    boolean lacksEtcd = member.isPresent() && newcomer.read(ETCD_MANIFEST).isEmpty();
    if (found.port().isEmpty() || !found.kubelet() || lacksEtcd) {
      return false;
    }
    int port = found.port().get();
    Deadline end = Deadline.in(patience);
    while (!planes.readyOn(newcomer, port).isHealthy()) {
      if (end.passed()) {
        return false;
      }
      progress.at("waiting for the API server of an earlier join");
      Waiting.pause(
          PAUSE, newcomer.name() + ": interrupted while waiting for its API server", Next.apply());
    }
    return true;
  }

  private void refuseWhoIsNoneOfOurs() {
    Optional<Node> node = api.nodes().named(action.nodeName());
    if (node.isEmpty()) {
      return;
    }
    if (!Grafting.isUnfinished(node.get())) {
      throw new StepException(
          Code.JOIN,
          newcomer.name()
              + ": Node "
              + action.nodeName()
              + " is already a node of this cluster, but no API server responds on the host; nothing"
              + " was changed there",
          Next.on(newcomer.name(), "systemctl status kubelet; ls /etc/kubernetes/manifests"));
    }
  }

  /// Files of this host alone, and of no control plane that serves. The Node object goes as well:
  /// kubeadm refuses to join under a name whose node it takes for Ready, and this one's kubelet has
  /// just been stopped.
  private void clear() {
    newcomer.must(
        Script.of("remove an unfinished join", "graft/controlplane/join-clear.sh")
            .with("certificates", api.settings().certificatesDir())
            .with("stacked", String.valueOf(member.isPresent())),
        LIMIT);
    Processes.end(newcomer, PROGRAMS);
    newcomer.must("systemctl enable kubelet.service 2>/dev/null || true", LIMIT);
    if (api.nodes().named(action.nodeName()).isPresent()) {
      api.nodes().delete(action.nodeName());
    }
  }

  void awaitOwn(int port, Progress progress) {
    progress.at("waiting for its API server");
    try {
      new Waiting(READY_LIMIT, PAUSE, progress)
          .diagnosing(Diagnosis.of(newcomer, Scope.STATIC_PODS).require(Diagnosis.CONTROL_PLANE))
          .until(
              () -> {
                Health ready = planes.readyOn(newcomer, port);
                return ready.isHealthy()
                    ? Optional.empty()
                    : Optional.of(newcomer.name() + ": its API server is " + ready.inWords());
              },
              Code.JOIN,
              AGAIN);
    } catch (StepException e) {
      throw new StepException(
          Code.JOIN,
          e.getMessage() + "\n" + new StaticPod(newcomer, StaticPod.API_SERVER).logs(),
          AGAIN,
          e);
    }
  }

  /// kubeadm points each kubeconfig to this host's own address, or to the cluster's endpoint;
  /// Kubespray's siblings may point elsewhere. Who was pointed away from this host is started anew:
  /// it has read the file already.
  void point(Progress progress) {
    for (var wanted : wantedServers().entrySet()) {
      KubeconfigFile file = new KubeconfigFile(newcomer, wanted.getKey(), Code.JOIN);
      if (file.pointsTo(wanted.getValue())) {
        continue;
      }
      if (!file.isRestartDue() && file.server().filter(this::isOwn).isPresent()) {
        file.pointWithoutRestartTo(wanted.getValue());
      } else {
        file.pointTo(wanted.getValue(), progress);
      }
    }
  }

  private boolean isOwn(String server) {
    return List.of("127.0.0.1", "localhost", "::1", action.address())
        .contains(UrlHost.of(URI.create(server)));
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(patience, PAUSE, progress)
        .until(() -> missing().map(what -> newcomer.name() + ": " + what), Code.JOIN, AGAIN);
  }

  private ControlPlaneTraces look() {
    return ControlPlaneTraces.on(newcomer, wantedServers().keySet());
  }
}
