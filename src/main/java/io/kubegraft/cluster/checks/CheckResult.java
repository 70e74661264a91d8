package io.kubegraft.cluster.checks;

/// The result of one check at one moment.
///
/// @param detail what was seen, unless it passed
public record CheckResult(Check check, Status status, String detail) {
  public enum Status {
    PASSED,
    FAILED,
    /// It fails, and the cause is visibly another one: somebody has edited the workload, or the
    /// Service behind an API has no pod, which the workload's own check judges.
    FAILED_FOR_OTHER_CAUSE,
    /// It could not run, which never counts as passed.
    UNKNOWN,
    /// There is nothing to check, as with a Deployment that is scaled to zero.
    NOT_APPLICABLE
  }

  public static CheckResult passed(Check check) {
    return new CheckResult(check, Status.PASSED, "");
  }

  public static CheckResult failed(Check check, String detail) {
    return new CheckResult(check, Status.FAILED, detail);
  }

  public static CheckResult unknown(Check check, String detail) {
    return new CheckResult(check, Status.UNKNOWN, detail);
  }

  public static CheckResult notApplicable(Check check) {
    return new CheckResult(check, Status.NOT_APPLICABLE, "");
  }

  public CheckResult forOtherCause(String cause) {
    return new CheckResult(check, Status.FAILED_FOR_OTHER_CAUSE, detail + "; " + cause);
  }

  public boolean isProblem() {
    return status != Status.PASSED && status != Status.NOT_APPLICABLE;
  }

  /// Whether an operator wants to hear of it when no run is to blame. Many clusters resolve no
  /// outside name by design, and evicted pods stay listed for months.
  public boolean isWorthReporting() {
    return isProblem()
        && check.kind() != Check.Kind.OUTSIDE_DNS
        && (check.kind() != Check.Kind.EVICTION || status == Status.UNKNOWN);
  }

  public String inWords() {
    return check.inWords()
        + (status == Status.UNKNOWN ? " can't be checked (" : " (")
        + detail
        + ")";
  }
}
