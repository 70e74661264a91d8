package io.kubegraft.session;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.PlanDifference;
import io.kubegraft.problem.Code;

/// A saved plan that is to be carried out: the same is planned anew, and goes on only if it comes
/// to the very same. Who saved it has agreed to it, so nobody is asked.
///
/// @param file in which it was
/// @param typed the command that carries it out
public record AgreedPlan(PlanFile file, SavedPlan saved, String typed) {
  /// @param cluster the fingerprint of its CA
  /// @throws RefusedException if it isn't the plan that was saved
  void demand(Plan now, String cluster) {
    if (!cluster.equals(saved.cluster())) {
      throw refused(
          "is for another cluster: its CA is "
              + saved.cluster()
              + ", and the CA of the cluster in the inventory is "
              + cluster);
    }
    PlanDifference difference =
        PlanDifference.between(saved.fingerprint(), SavedPlan.fingerprint(now));
    if (!difference.isNone()) {
      throw refused(
          "is out of date. Since it was saved ("
              + saved.saved()
              + "), the cluster or the inventory"
              + " has changed:\n  "
              + String.join("\n  ", difference.lines()));
    }
  }

  private RefusedException refused(String why) {
    return new RefusedException(
        Code.PLAN_CHANGED,
        "the saved plan " + file.path() + " " + why + "\nNothing was changed",
        file.again(saved));
  }
}
