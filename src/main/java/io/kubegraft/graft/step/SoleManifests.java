package io.kubegraft.graft.step;

import io.kubegraft.observe.host.ManifestProbe;
import io.kubegraft.plan.controlplane.SecondManifests;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.remote.Host;
import java.util.Collection;
import java.util.Optional;

/// Looks on a host for {@link SecondManifests}: for a plan, and again in a step.
public final class SoleManifests {
  private SoleManifests() {}

  /// @param changed names of manifests, without their ending
  public static void demand(Host host, Collection<String> changed) {
    refusal(host, changed)
        .ifPresent(why -> {
          throw new StepException(why.code(), why.what(), why.next());
        });
  }

  public static Optional<Refusal> refusal(Host host, Collection<String> changed) {
    return SecondManifests.refusal(host.name(), changed, ManifestProbe.read(host));
  }
}
