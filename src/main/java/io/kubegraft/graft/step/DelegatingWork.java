package io.kubegraft.graft.step;

import io.kubegraft.view.run.Progress;

/// The base of a wrapper that adds something before or after another step's work.
public abstract class DelegatingWork implements Work {
  private final Work inner;

  protected DelegatingWork(Work inner) {
    this.inner = inner;
  }

  @Override
  public boolean check() {
    return inner.check();
  }

  @Override
  public boolean awaitTurn(Progress progress) {
    return inner.awaitTurn(progress);
  }

  @Override
  public String act(Progress progress) {
    return inner.act(progress);
  }

  @Override
  public void verify(Progress progress) {
    inner.verify(progress);
  }

  @Override
  public boolean onlyWaits() {
    return inner.onlyWaits();
  }
}
