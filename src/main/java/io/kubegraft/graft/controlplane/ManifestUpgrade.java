package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.host.KubeadmPatches;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Upgrades a control plane to a version whose `kubeadm upgrade` would also replace the cluster's
/// CoreDNS and kube-proxy. The new kubeadm only renders the manifests and renews the certificates;
/// {@link StaticPod} then changes each pod, and rolls back one that does not start.
record ManifestUpgrade(
    KubeApi api, ControlPlanes planes, Host host, UpgradeAction.ControlPlane action) {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /// From this version on, kubeadm's client certificates are in the group `kubeadm:cluster-admins`.
  private static final Minor ADMINS_GROUP = new Minor(1, 29);

  private static final Pattern SCHEDULER_CONFIG = Pattern.compile("(?m)^ *- *--config=(\\S+)");
  private static final Pattern BETA_SCHEDULER_API =
      Pattern.compile(
          "(?m)^(\\h*(?:- )?apiVersion: *[\"']?kubescheduler\\.config\\.k8s\\.io/v1)beta[23]\\b");

  void run(Work.Progress progress) {
    if (Version.parse(action.version()).orElseThrow().minor().compareTo(ADMINS_GROUP) >= 0) {
      api.kubeadmPermissions().bindClusterAdmins();
    }
    progress.at("rendering the manifests and renewing the certificates");
    Map<String, String> manifests = render();
    // A controller manager or scheduler must not be newer than its API server.
    change(StaticPod.API_SERVER, manifests, new ApiServerPod(planes, host, LIMIT), progress);
    change(
        "kube-controller-manager",
        manifests,
        new Controller(host, "kube-controller-manager", 10257),
        progress);
    changeScheduler(manifests, progress);
  }

  private Map<String, String> render() {
    ClusterConfiguration cluster = ClusterConfiguration.of(api.configMaps().clusterConfiguration());
    cluster.setVersion(action.version());
    Optional<String> own = KubeadmPatches.folderOn(host);
    try (PodProxies.Patches patches = PodProxies.on(host).asPatchesOn(host, own)) {
      return host.must(
              Script.of("render the manifests", "graft/controlplane/render-manifests.sh")
                  .with("kubeadm", UpgradeAction.folder(action.version()) + "/" + action.kubeadm())
                  .with(
                      "config",
                      InitConfig.of(
                          host, action.nodeName(), cluster, patches.folder().or(() -> own)))
                  .with("stacked", String.valueOf(action.stacked())),
              LIMIT)
          .lines()
          .map(line -> line.split(" ", 2))
          .collect(
              Collectors.toMap(
                  words -> words[0],
                  words ->
                      new String(Base64.getDecoder().decode(words[1]), StandardCharsets.UTF_8)));
    }
  }

  private void change(
      String name, Map<String, String> manifests, StaticPod.Server server, Work.Progress progress) {
    progress.at("restarting " + name);
    new StaticPod(host, name)
        .change(Objects.requireNonNull(manifests.get(name)), server, LIMIT, progress);
  }

  /// Kubespray wrote the scheduler's configuration as v1beta3, which 1.29 no longer reads.
  private void changeScheduler(Map<String, String> manifests, Work.Progress progress) {
    String name = "kube-scheduler";
    Runnable change = () -> change(name, manifests, new Controller(host, name, 10259), progress);
    Matcher path = SCHEDULER_CONFIG.matcher(manifests.getOrDefault(name, ""));
    if (path.find()) {
      ManagedFile config = new ManagedFile(host, path.group(1), Code.UPGRADE);
      String converted = asV1(config.text());
      if (!converted.equals(config.text()) || config.isLoadDue()) {
        config.change(converted, change);
        return;
      }
    }
    change.run();
  }

  static String asV1(String schedulerConfig) {
    return BETA_SCHEDULER_API.matcher(schedulerConfig).replaceAll("$1");
  }

  /// @param port its usual secure port
  private record Controller(Host host, String title, int port) implements StaticPod.Server {
    private static final Pattern IMAGE = Pattern.compile("image: *(\\S+)");

    @Override
    public String settings(String manifest) {
      Matcher image = IMAGE.matcher(manifest);
      return image.find() ? image.group(1) : "its manifest";
    }

    /// Its flags don't show its version; the caller checks that in the API.
    @Override
    public Optional<String> difference(String manifest, List<String> flags) {
      return Optional.empty();
    }

    @Override
    public Optional<String> notReady() {
      return new Components(host).unstable(title).map(_ -> "has not stayed up yet");
    }

    @Override
    public Code code() {
      return Code.UPGRADE;
    }

    @Override
    public Next next() {
      return Next.on(host.name(), "tail -n 30 /var/log/pods/kube-system_" + title + "-*/*/*.log");
    }
  }
}
