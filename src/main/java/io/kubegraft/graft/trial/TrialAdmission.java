package io.kubegraft.graft.trial;

import io.kubegraft.observe.api.TrialPods;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.util.List;
import java.util.Optional;

/// Asks the cluster in a dry run whether it would admit the pods of a plan's trials. The trial is a
/// node's last step: nobody should learn only there that it can't be made.
public final class TrialAdmission {
  /// Good enough for all but a policy that lists registries; then the host is asked for its image.
  private static final String USUAL_IMAGE = "registry.k8s.io/pause:3.10";

  private TrialAdmission() {}

  /// @param node any node's host
  public static Optional<Note> note(List<Step> steps, TrialPods pods, Host node) {
    return steps.stream()
        .flatMap(step -> step.action().effect(Effect.RunsSmokeTest.class).stream())
        .map(Effect.RunsSmokeTest::node)
        .findFirst()
        .flatMap(
            name -> pods.refusal(name, USUAL_IMAGE).flatMap(_ -> pods.refusal(name, image(node))))
        .map(why ->
            new Note(
                "in a dry run the cluster rejects the smoke test pod in kube-system: "
                    + why
                    + ". The run would stop at the first smoke test. Allow pods with the label "
                    + TrialPods.SELECTOR
                    + " there, or use --skip-smoke-test"));
  }

  private static String image(Host node) {
    try {
      return PodPackets.pauseImage(node);
    } catch (RemoteException e) {
      return USUAL_IMAGE;
    }
  }
}
