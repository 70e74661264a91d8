package io.kubegraft.graft.trial;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.TrialPods;
import io.kubegraft.plan.step.UpgradeAction.Pull;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Has a kubelet pull images for a pod. Only that has its mirrors, proxy, secrets and credential
/// providers.
public record PullTrial(TrialPods pods, Pull action) implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(4);
  private static final Duration PAUSE = Duration.ofMillis(500);

  /// What becomes of a container whose image is there, and has no such command.
  private static final String PULLED =
      "(StartError|RunContainerError|CreateContainerError|Error)\\b.*";

  private static final String NOT_PULLED =
      "(ErrImage|ImagePull|InvalidImageName|RegistryUnavailable|SignatureValidationFailed).*";

  private static final Next UNTRIED =
      Next.applyWith("--skip-smoke-test").as("if you know that every node can pull them");

  @Override
  public String act(Progress progress) {
    List<String> failures =
        action.images().stream()
            .flatMap(image -> failure(image, progress).map(why -> image + ": " + why).stream())
            .toList();
    if (!failures.isEmpty()) {
      throw new StepException(
          Code.IMAGES,
          "%s could not pull these images, and pods here can't use preloaded ones:\n%s"
              .formatted(action.nodeName(), String.join("\n", failures)),
          Next.words(
                  "push them to that registry, or let the nodes reach it; kubegraft fetch saves them"
                      + " as .tar files")
              .thenApply()
              .then(UNTRIED));
    }
    return "the registry has them";
  }

  private Optional<String> failure(String image, Progress progress) {
    String name = TrialPods.newName();
    try {
      pods.createToPull(name, action.nodeName(), image)
          .ifPresent(why -> {
            throw SharedPods.refusal(why);
          });
      return new Waiting(LIMIT, PAUSE, progress)
          .timeout(() -> open(pods.state(name)), Next.apply())
          .or(() -> pods.state(name).waiting().filter(why -> !why.matches(PULLED)));
    } finally {
      pods.delete(name);
    }
  }

  private static Optional<String> open(TrialPods.State state) {
    return state
        .waiting()
        .filter(why -> !state.over() && !why.matches(PULLED) && !why.matches(NOT_PULLED));
  }

  /// The kubelet's word was the proof.
  @Override
  public void verify(Progress progress) {}

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
