package io.kubegraft.graft.step;

import io.kubegraft.observe.host.Script;

/// How programs on a host are replaced, and come back.
public final class ReplacedPrograms {
  private ReplacedPrograms() {}

  /// Shell functions: `replace`, `restore`, `unpack`.
  public static String functions() {
    return Script.beside(ReplacedPrograms.class, "replace.sh");
  }
}
