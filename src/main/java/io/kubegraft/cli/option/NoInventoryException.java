package io.kubegraft.cli.option;

/// A command needs an inventory and was given none.
public final class NoInventoryException extends RuntimeException {
  private static final long serialVersionUID = 1;
}
