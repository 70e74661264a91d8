package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Companion;
import java.time.Duration;
import java.util.Optional;

/// Gives the Deployment of CoreDNS another image, and nothing else. Its own strategy replaces the
/// pods, so old ones serve until new ones are ready. If they don't get ready, the old image comes
/// back.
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
    return api.coreDns().missing(action.source(), 1).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    int ready = Math.max(1, api.coreDns().readyPods());
    Optional<String> failed = rolledOut(action.source(), ready, progress);
    if (failed.isEmpty()) {
      return action.to();
    }
    String back = Rollback.to(action.before(), () -> rolledOut(action.before(), ready, progress));
    throw new StepException(
        Code.UPGRADE,
        "CoreDNS %s did not get ready: %s\n%s".formatted(action.to(), failed.get(), back),
        LOOK);
  }

  /// @return why its pods are not ready
  private Optional<String> rolledOut(String image, int ready, Progress progress) {
    api.configMaps()
        .changeClusterConfiguration(text -> {
          ClusterConfiguration configuration = ClusterConfiguration.of(text);
          return configuration.followDnsTag(image.substring(image.lastIndexOf(':') + 1))
              ? configuration.text()
              : text;
        });
    api.coreDns().setImage(image);
    return new Waiting(limit, PAUSE, progress)
        .timeout(
            () ->
                api.coreDns()
                    .missing(image, ready)
                    .map(what ->
                        what + api.coreDns().unscheduled().map(why -> "; " + why).orElse("")),
            LOOK);
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(limit, PAUSE, progress)
        .until(() -> api.coreDns().missing(action.source(), 1), Code.UPGRADE, LOOK);
  }
}
