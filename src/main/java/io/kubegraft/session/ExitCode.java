package io.kubegraft.session;

/// How the program ends. Scripts may rely on these. What people are told of them stands at `Main`;
/// its help, the man pages and README say the same.
public final class ExitCode {
  /// All was done, or there was nothing to do.
  public static final int OK = 0;

  /// A defect of ours, or something nobody thought of.
  public static final int UNEXPECTED = 1;

  /// `plan --detailed-exitcode`: there is something to do.
  public static final int CHANGES = 2;

  /// The inventory or the command line is wrong. No connection was made.
  public static final int BAD_INPUT = 3;

  /// The plan refuses, or the cluster can't be read. Nothing was changed.
  public static final int REFUSED = 4;

  /// Some hosts are done, others failed or were left out.
  public static final int PARTIAL = 5;

  /// No host is done.
  public static final int FAILED = 6;

  /// `--until` or `--pause` has ended the run in order. Nothing has failed.
  public static final int STOPPED = 7;

  /// Ctrl-C.
  public static final int INTERRUPTED = 130;

  private ExitCode() {}
}
