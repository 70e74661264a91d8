package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.CoreDns;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Companion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Gives the Deployment of CoreDNS another image, and nothing else. Its own strategy replaces the
/// pods, so old ones serve until new ones are ready. If they don't get ready, the old image comes
/// back. A second Deployment follows when the first is done.
public final class DnsUpgrade implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Next LOOK =
      Next.kubectl("-n kube-system describe deployment coredns")
          .then(CompanionAction.keep(Companion.COREDNS));

  private final KubeApi api;
  private final CompanionAction.Dns action;
  private final Duration limit;

  public DnsUpgrade(KubeApi api, CompanionAction.Dns action) {
    this(api, action, LIMIT);
  }

  /// @param limit how long new pods are waited for, and then old ones
  DnsUpgrade(KubeApi api, CompanionAction.Dns action, Duration limit) {
    this.api = api;
    this.action = action;
    this.limit = limit;
  }

  @Override
  public boolean check() {
    return missing().isEmpty();
  }

  private Optional<String> missing() {
    return api.coreDns().all().stream()
        .flatMap(each -> each.missing(action.source(), 1).stream())
        .findFirst();
  }

  @Override
  public String act(Progress progress) {
    List<CoreDns> all = api.coreDns().all();
    for (CoreDns each : all) {
      // kubeadm knows only the first.
      upgrade(each, each.equals(all.getFirst()) ? this::tellKubeadm : _ -> {}, progress);
    }
    return action.to();
  }

  /// @param tell is told each image before the Deployment gets it
  private void upgrade(CoreDns dns, Consumer<String> tell, Progress progress) {
    int ready = Math.max(1, dns.readyPods());
    tell.accept(action.source());
    Optional<String> failed = rolledOut(dns, action.source(), ready, progress);
    if (failed.isEmpty()) {
      return;
    }
    String back =
        Rollback.to(
            action.before(),
            () -> {
              tell.accept(action.before());
              return rolledOut(dns, action.before(), ready, progress);
            });
    throw new StepException(
        Code.UPGRADE,
        "CoreDNS %s did not become ready: %s\n%s".formatted(action.to(), failed.get(), back),
        LOOK);
  }

  private void tellKubeadm(String image) {
    api.configMaps()
        .changeClusterConfiguration(text -> {
          ClusterConfiguration configuration = ClusterConfiguration.of(text);
          return configuration.followDnsTag(image.substring(image.lastIndexOf(':') + 1))
              ? configuration.text()
              : text;
        });
  }

  /// @return why its pods are not ready
  private Optional<String> rolledOut(CoreDns dns, String image, int ready, Progress progress) {
    dns.setImage(image);
    return new Waiting(limit, PAUSE, progress)
        .timeout(
            () ->
                dns.missing(image, ready)
                    .map(what -> what + dns.unscheduled().map(why -> "; " + why).orElse("")),
            LOOK);
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(limit, PAUSE, progress).until(this::missing, Code.UPGRADE, LOOK);
  }
}
