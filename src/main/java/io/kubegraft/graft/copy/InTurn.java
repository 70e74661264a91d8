package io.kubegraft.graft.copy;

import io.kubegraft.graft.step.Work;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// A step that copies beside another one of its host. With a single SSH session there, the commands
/// of the one would run out of time behind the other's stream.
///
/// @param turns the same for all such steps of the host
record InTurn(Work work, Supplier<Semaphore> turns) implements Work {
  @Override
  public boolean check() {
    return inTurn(work::check);
  }

  @Override
  public String act(Progress progress) {
    return inTurn(() -> work.act(progress));
  }

  @Override
  public void verify(Progress progress) {
    inTurn(() -> {
      work.verify(progress);
      return true;
    });
  }

  private <T> T inTurn(Supplier<T> doing) {
    Semaphore turn = turns.get();
    try {
      turn.acquire();
    } catch (InterruptedException e) {
      throw Copy.interrupted(e);
    }
    try {
      return doing.get();
    } finally {
      turn.release();
    }
  }
}
