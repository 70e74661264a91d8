package io.kubegraft.release;

/// Ends what can't go on.
public final class TroubleException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Trouble trouble;

  TroubleException(Trouble trouble) {
    super(trouble.getClass().getSimpleName());
    this.trouble = trouble;
  }

  public Trouble trouble() {
    return trouble;
  }
}
