package io.kubegraft.graft.step;

import java.util.function.Function;

/// How one kind of step is done. Idempotent by construction: `check` looks whether there is nothing
/// to do, `act` changes it, `verify` looks again. Each throws {@link StepException} or a
/// `RemoteException` when it can't; nothing is ever swallowed.
public interface Work {
  /// Whether there is nothing to do. A step that can't tell is done again.
  default boolean check() {
    return false;
  }

  /// Waits until it may begin. An interruption ends the wait.
  ///
  /// @return whether it had to wait, so that the guard must look at the cluster again
  default boolean awaitTurn(Progress progress) {
    return false;
  }

  /// Makes it so.
  ///
  /// @return what was done, in a few words
  String act(Progress progress);

  /// Looks again, afresh; throws if the world is not as wanted.
  void verify(Progress progress);

  /// Whether it only waits, so that breaking it off leaves nothing half done.
  default boolean onlyWaits() {
    return false;
  }

  /// A step that proves its effect as it goes, and may always be done again.
  static Work of(Function<Progress, String> doing) {
    return of(doing, false);
  }

  private static Work of(Function<Progress, String> doing, boolean onlyWaits) {
    return new Work() {
      @Override
      public boolean onlyWaits() {
        return onlyWaits;
      }

      @Override
      public String act(Progress progress) {
        return doing.apply(progress);
      }

      @Override
      public void verify(Progress progress) {}
    };
  }

  /// The same for a step that an interruption may stop at any moment.
  static Work waiting(Function<Progress, String> doing) {
    return of(doing, true);
  }

  /// Where a step tells how far it is.
  interface Progress {
    /// @param done bytes done of `total`, or 0 and 0 where there is nothing to count
    void at(String text, long done, long total);

    default void at(String text) {
      at(text, 0, 0);
    }
  }
}
