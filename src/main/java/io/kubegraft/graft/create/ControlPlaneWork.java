package io.kubegraft.graft.create;

import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.join.KubeadmOutput;
import io.kubegraft.graft.node.OwnNames;
import io.kubegraft.graft.node.PodTrouble;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.graft.trial.Probes;
import io.kubegraft.graft.trial.Trial;
import io.kubegraft.layout.LayoutFile;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.NodePods;
import io.kubegraft.observe.api.Pods;
import io.kubegraft.observe.call.Kubeconfig;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.node.LocalProxy;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.plan.trial.Verdict;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Starts the first control plane, and verifies the cluster through its API server.
public record ControlPlaneWork(Host host) {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /// Longer than kubeadm's own waits, whose messages say more.
  private static final Duration INIT_LIMIT = Duration.ofMinutes(15);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  public String init(CreateAction.Init action, Progress progress) {
    if (action.disablesWebhooks()) {
      WebhookSwitch.on(host).disable(progress);
    }
    progress.at("running kubeadm init");
    Diagnosis diagnosis = Diagnosis.of(host, Scope.STATIC_PODS).require(Diagnosis.CONTROL_PLANE);
    Output output =
        diagnosis.runKubeadm(
            Script.of("kubeadm init", "graft/create/init.sh")
                .with("config", LayoutFile.KUBEADM_CONFIG)
                .with("skip", action.disablesWebhooks() ? ",control-plane/apiserver" : "")
                .with("heading", KubeadmOutput.LOGS),
            INIT_LIMIT,
            () -> "running kubeadm init",
            progress);
    if (!output.ok()) {
      throw new StepException(
          Code.CREATE,
          host.name()
              + ": kubeadm init failed"
              + diagnosis.explanation()
              + "\n"
              + KubeadmOutput.reasonFirst(output.stdout() + output.stderr()),
          Next.words("if the logs name a flag or field, fix it in the inventory").thenApply());
    }
    try (LiveCluster cluster = LiveCluster.on(host)) {
      cluster.api().nodes().label(action.nodeName(), action.labels());
      cluster.api().configMaps().changeClusterInfo(text -> pointedTo(text, action.endpoint()));
    }
    return "the API is up";
  }

  private static String pointedTo(String kubeconfig, String endpoint) {
    return Kubeconfig.pointedTo(kubeconfig, "https://" + endpoint).orElse(kubeconfig);
  }

  public String awaitEndpoint(CreateAction.AwaitEndpoint action, Progress progress) {
    String name = HostPort.host(action.endpoint());
    action
        .address()
        .filter(_ ->
            !Addresses.isAddress(name)
                && !host.run("getent hosts " + Shell.quote(name), LIMIT).ok())
        .ifPresent(address -> OwnNames.resolve(host, List.of(name), address));
    try (LiveCluster cluster = LiveCluster.on(host)) {
      new Waiting(Duration.ofMinutes(2), PAUSE, progress)
          .diagnosing(Diagnosis.of(host, Scope.STATIC_PODS))
          .until(
              () ->
                  Optional.of(
                          cluster.readyAt(
                              host, name, Integer.parseInt(HostPort.port(action.endpoint()))))
                      .filter(health -> !health.isHealthy())
                      .map(health -> "the API at " + action.endpoint() + " is " + health.inWords()),
              Code.BALANCER,
              Next.words("make the load balancer forward TCP to port 6443 of " + host.name())
                  .thenApply());
    }
    return "it responds";
  }

  public String adopt(CreateAction.Adopt action) {
    host.must(
        AddonWork.script("read all Secrets", "kubectl get secrets --all-namespaces >/dev/null"),
        LIMIT);
    try (LiveCluster cluster = LiveCluster.on(host)) {
      KubeApi api = cluster.api();
      List<String> lost =
          api.nodes().all().stream()
              .filter(node -> node.controlPlane() || action.reinstalled().contains(node.name()))
              .map(Node::name)
              .filter(name -> !action.kept().contains(name))
              .toList();
      host.must(AddonWork.script("delete the lost nodes", "forget \"$@\"").arguments(lost), LIMIT);
      if (api.configMaps()
          .kubeProxyServer()
          .filter(server -> !LocalProxy.isLoopback(server))
          .isPresent()) {
        api.configMaps().changeKubeProxy(text -> pointedTo(text, action.endpoint()));
      }
      return "all Secrets are readable" + (lost.isEmpty() ? "" : "; deleted " + Many.names(lost));
    }
  }

  public String awaitNode(CreateAction.AwaitNode action, Progress progress) {
    String name = action.nodeName();
    try (LiveCluster cluster = LiveCluster.on(host)) {
      KubeApi api = cluster.api();
      Diagnosis diagnosis = Diagnosis.of(host, Scope.NODE).require(Diagnosis.CONTROL_PLANE);
      new Waiting(LIMIT, PAUSE, progress)
          .eager()
          .diagnosing(diagnosis)
          .until(
              () ->
                  api.nodes()
                      .named(name)
                      .map(node -> unready(api, node, diagnosis))
                      .orElse(Optional.of("there is no Node " + name)),
              Code.NODE_NOT_READY,
              Next.kubectl("get pods -A -o wide")
                  .then(Next.kubectl("describe node " + name))
                  .thenApply());
    }
    return "Ready";
  }

  /// A restored cluster's other DaemonSets may need workers or a registry first.
  private static Optional<String> unready(KubeApi api, Node node, Diagnosis diagnosis) {
    NodePods pods = api.daemonPodsOn(node.name());
    List<String> missing =
        api.daemonSets().stream()
            .filter(set -> set.fullName().equals("kube-system/kube-proxy") || isPodNetwork(set))
            .filter(set ->
                set.wants(node.labels(), node.taints()) && !pods.ready().contains(set.fullName()))
            .map(DaemonSet::fullName)
            .toList();
    diagnosis.require(Stream.concat(Diagnosis.CONTROL_PLANE.stream(), missing.stream()).toList());
    return missing.stream()
        .findFirst()
        .map(set -> new PodTrouble(api).inWords(set, pods, node))
        .or(() ->
            Optional.of(node.name() + " is " + node.readiness())
                .filter(_ -> !node.ready().isHealthy()));
  }

  private static boolean isPodNetwork(DaemonSet set) {
    return set.hostPaths().contains("/etc/cni/net.d");
  }

  public String restartNetwork(Host worker, String node, Progress progress) {
    try (LiveCluster cluster = LiveCluster.on(host)) {
      KubeApi api = cluster.api();
      List<String> networks =
          api.daemonSets().stream()
              .filter(ControlPlaneWork::isPodNetwork)
              .map(DaemonSet::fullName)
              .toList();
      Supplier<Stream<Pods.Daemon>> agents =
          () ->
              api.pods().daemonsOn(node).stream()
                  .filter(it -> networks.contains(it.pod().workload()));
      List<String> pods = agents.get().map(it -> it.pod().id()).toList();
      Script stop =
          Script.of("stop the pod network's containers")
              .arguments(pods)
              .then(
                  """
                  set -e
                  date +%s
                  for uid; do crictl ps --quiet --label "io.kubernetes.pod.uid=$uid" | xargs -r crictl stop --timeout 2 >/dev/null; done
                  """);
      Instant since = Instant.ofEpochSecond(Long.parseLong(worker.must(stop, LIMIT).strip()));
      new Waiting(LIMIT, PAUSE, progress)
          .diagnosing(Diagnosis.of(worker, Scope.NODE))
          .until(
              () ->
                  agents
                      .get()
                      .filter(it -> !it.isReadySince(since))
                      .findFirst()
                      .map(it -> it.pod().workload() + " is not ready again on " + node),
              Code.NODE_NOT_READY,
              Next.kubectl("get pods -A -o wide --field-selector spec.nodeName=" + node)
                  .thenApply());
      return pods.isEmpty() ? "no DaemonSet sets up its pod network" : "restarted";
    }
  }

  public String deployment(CreateAction.Deployment action, Progress progress) {
    try (LiveCluster cluster = LiveCluster.on(host)) {
      PodTrouble pods = new PodTrouble(cluster.api());
      new Waiting(LIMIT, PAUSE, progress)
          .eager()
          .diagnosing(
              Diagnosis.of(host, Scope.NODE)
                  .orElse(() -> pods.whyDeploymentWaits("kube-system", action.name())))
          .until(
              () ->
                  Optional.of(
                          cluster
                              .api()
                              .workloads()
                              .scaleUp("kube-system", action.name(), action.replicas()))
                      .filter(ready -> ready < action.replicas())
                      .map(ready ->
                          "%s has %d of %d ready pods"
                              .formatted(action.name(), ready, action.replicas())),
              Code.CREATE,
              Next.kubectl("-n kube-system describe pods " + action.name()).thenApply());
    }
    return "ready";
  }

  /// Cluster DNS may still be starting, so the test is repeated.
  public String smokeTest(
      CreateAction.SmokeTest action, Probes probes, Fleet fleet, Progress progress) {
    new Waiting(LIMIT, PAUSE, progress)
        .until(
            () -> {
              Verdict verdict =
                  Trial.of(
                      probes,
                      List.of(Probes.Party.of(action.nodeName(), host)),
                      action
                          .peer()
                          .map(it -> Probes.Party.of(it.nodeName(), fleet.host(it.host()))),
                      Duration.ZERO,
                      progress);
              return Stream.concat(
                      verdict.faults().stream(),
                      verdict.notes().stream()
                          .filter(it -> it.first().kind() != Attempt.Kind.SERVING))
                  .findFirst()
                  .map(it -> it.inWords());
            },
            Code.TRIAL,
            Next.kubectl("get pods -A -o wide")
                .thenApply()
                .then(Next.applyWith("--skip-smoke-test").as("continues without a smoke test")));
    return "smoke test passed";
  }
}
