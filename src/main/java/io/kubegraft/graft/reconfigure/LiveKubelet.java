package io.kubegraft.graft.reconfigure;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.UnitLog;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.host.UptimeProbe;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.FileTrials;
import io.kubegraft.release.Said;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.EditRules;
import io.kubegraft.settings.KubeletChange;
import io.kubegraft.settings.KubeletConfigz;
import io.kubegraft.settings.Ledger;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The kubelet, verified by its `/configz`.
final class LiveKubelet implements LiveComponent {
  private static final String FORGET_ASSIGNMENTS =
      "systemctl stop kubelet.service; rm -f /var/lib/kubelet/cpu_manager_state /var/lib/kubelet/memory_manager_state\n";

  /// The kubelet checks its eviction thresholds every 10 s, and reports its status as often.
  private static final long PRESSURE_SECONDS = 25;

  private final KubeApi api;
  private final Host host;
  private final String node;
  private final ConfigFiles original;
  private final boolean rollback;
  private boolean forgets;
  private boolean mayEvict;
  private List<String> taints = List.of();

  LiveKubelet(KubeApi api, Host host, Reconfigure action, ConfigFiles original) {
    this.rollback = action.change().equals(Ledger.ROLLBACK);
    this.api = api;
    this.host = host;
    this.node = action.nodeName();
    this.original = original;
  }

  @Override
  public Optional<String> rejection(List<Edit> edits, ConfigFiles edited) {
    List<String> complaints = complaints(edited);
    if (!complaints.isEmpty()) {
      // The running kubelet lives with these, perhaps because a flag overrides them.
      complaints.removeAll(complaints(original));
    }
    return complaints.stream().findFirst().map(why -> "the kubelet rejects it: " + why);
  }

  private List<String> complaints(ConfigFiles files) {
    Output output =
        LiveComponent.inspect(
            host,
            "ask_kubelet",
            files.text(files.config().kubelet()).orElseThrow(),
            FileTrials.STOPS_A_KUBELET);
    try {
      FileTrials.Answer answer = FileTrials.ofKubelet(new Said(false, output.stdout()));
      return Stream.concat(answer.refused().stream(), answer.warnings().stream().map("it "::concat))
          .collect(Collectors.toCollection(ArrayList::new));
    } catch (IOException _) {
      // An unfamiliar answer is no verdict: the canary decides.
      return new ArrayList<>();
    }
  }

  @Override
  public void prepare(List<Edit> edits, Work.Progress progress) {
    if (!rollback) {
      new Waiting(startLimit(), Duration.ofSeconds(1), progress)
          .until(
              () -> {
                try {
                  api.settingsApi().configz(node);
                  return Optional.empty();
                } catch (KubernetesClientException e) {
                  return Optional.of(
                      host.name()
                          + ": the API server can't read its kubelet's /configz, so no change could be verified: "
                          + ApiWords.of(e));
                }
              },
              Code.RECONFIGURE,
              Next.kubectl("get csr").as("a serving certificate may be pending").thenApply());
    }
    mayEvict = new KubeletChange(original, edits).mayEvict();
    forgets = EditRules.needsDrain(edits, original);
    taints = api.nodes().named(node).map(Node::taints).orElse(List.of());
  }

  @Override
  public void load(ConfigFiles edited) {
    if (forgets) {
      host.must(FORGET_ASSIGNMENTS, LIMIT);
    }
    new Components(host).restartKubelet();
  }

  @Override
  public String reloadScript() {
    return (forgets ? FORGET_ASSIGNMENTS : "") + "restart_unit kubelet";
  }

  @Override
  public Optional<String> missing(List<DesiredValue> values, ConfigFiles files, boolean restored) {
    Optional<String> unstable = new Components(host).unstable(Components.KUBELET);
    if (unstable.isPresent()) {
      return unstable;
    }
    KubeletConfigz live = new KubeletConfigz(api.settingsApi().configz(node));
    values.stream()
        .filter(value -> !restored && !live.has(value))
        .findFirst()
        .ifPresent(value -> {
          throw new StepException(
              Code.RECONFIGURE,
              "the kubelet runs with %s %s: a flag or a drop-in file overrides it, or it has no such field"
                  .formatted(value.key(), value.show(live.get(value.key()))),
              Next.none());
        });
    Optional<Node> now = api.nodes().named(node).filter(it -> it.ready().isHealthy());
    if (now.isEmpty()) {
      return Optional.of("its node is not Ready");
    }
    now.get().taints().stream()
        .filter(it -> !restored && it.contains("-pressure:") && !taints.contains(it))
        .findFirst()
        .ifPresent(taint -> {
          throw new StepException(
              Code.RECONFIGURE, "the kubelet has started to evict pods: " + taint, Next.none());
        });
    return Optional.of("the kubelet may still report resource pressure")
        .filter(_ ->
            mayEvict
                && !restored
                && UptimeProbe.read(host, List.of(Components.KUBELET)).values().stream()
                    .noneMatch(it -> it.uptimeSeconds() >= PRESSURE_SECONDS));
  }

  @Override
  public Duration startLimit() {
    return Duration.ofSeconds(35 + (mayEvict ? PRESSURE_SECONDS : 0));
  }

  @Override
  public Optional<String> log() {
    return Optional.of(UnitLog.orWhyNot(host, Components.KUBELET, 8));
  }
}
