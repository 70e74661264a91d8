package io.kubegraft.plan.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.trial.Attempt.Kind;
import io.kubegraft.problem.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// node2 is tested beside node1, which runs CoreDNS and a third pod.
class VerdictTest {
  private static Verdict verdict(boolean resolves, boolean peersConnect) {
    List<Attempt> attempts = new ArrayList<>();
    attempts.add(attempt(Kind.DNS, "node1", "", true));
    attempts.add(attempt(Kind.DNS, "node2", "", resolves));
    attempts.add(attempt(Kind.POD, "node2", "node1", false));
    attempts.add(attempt(Kind.POD, "node2", "third", false));
    attempts.add(attempt(Kind.POD, "node1", "node2", false));
    attempts.add(attempt(Kind.POD, "node1", "third", peersConnect));
    return Verdict.of(attempts, Set.of("node2"), false);
  }

  private static Attempt attempt(Kind kind, String from, String to, boolean works) {
    return new Attempt(
        kind, from, to, works ? Optional.empty() : Optional.of(kind.id() + " is blocked"));
  }

  @Test
  void whereNoPodReachesAnotherThatIsTheCauseOfAFailedLookup() {
    Verdict verdict = verdict(false, false);

    assertThat(verdict.faults())
        .extracting(Verdict.Finding::inWords)
        .containsExactly(
            "no pod reaches another (pod is blocked), so the pod can't resolve a name: dns is blocked");
    assertThat(verdict.notes()).isEmpty();
    assertThat(Verdict.next(verdict.faults()).inWords(Operator.unknown()))
        .contains("every node", "zone trusted");
  }

  @Test
  void aPolicyThatSeparatesPodsAndAllowsDnsIsOnlyANote() {
    Verdict verdict = verdict(true, false);

    assertThat(verdict.faults()).isEmpty();
    assertThat(verdict.notes()).extracting(it -> it.first().kind()).containsExactly(Kind.POD);
  }

  @Test
  void aNodeThatAloneIsCutOffDoesNotBlameThePodNetwork() {
    assertThat(verdict(false, true).faults()).hasSize(2).allMatch(it -> it.cause().isEmpty());
  }
}
