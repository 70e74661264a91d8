package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.AccountTokens;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.view.run.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Has the controller manager put new tokens in the Secrets whose key goes: by itself it never
/// does.
///
/// @param path of the public key's file, beside which the host has both
record TokenSigning(AccountTokens tokens, TrustFiles files, String path, Rotation rotation)
    implements Work {

  /// The oldest tokens do not name their key.
  private List<AccountTokens.Stored> stale() {
    String dropped = KeyTurn.id(files.text(path + rotation.dropped()));
    return tokens.stored().stream()
        .filter(it ->
            it.key().equals(dropped) || (it.key().isEmpty() && !(rotation.back() && it.filled())))
        .toList();
  }

  @Override
  public boolean check() {
    return stale().isEmpty();
  }

  @Override
  public String act(Progress progress) {
    List<AccountTokens.Stored> stale = stale();
    stale.forEach(tokens::empty);
    return "new tokens." + Step.NOTE + "their users must fetch them: " + Many.names(names(stale));
  }

  private static List<String> names(List<AccountTokens.Stored> secrets) {
    return secrets.stream().map(AccountTokens.Stored::fullName).toList();
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(Duration.ofMinutes(2), Duration.ofSeconds(1), progress)
        .until(
            () ->
                Optional.of(names(stale()))
                    .filter(left -> !left.isEmpty())
                    .map(left -> "these Secrets have no new token: " + Many.names(left)),
            Code.ROTATION,
            Next.kubectl("-n kube-system logs -l component=kube-controller-manager").thenApply());
  }
}
