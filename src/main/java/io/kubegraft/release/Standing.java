package io.kubegraft.release;

/// How it stands with a file that was asked for.
sealed interface Standing {
  record There(Sha256 sum) implements Standing {}

  /// @param size 0 if the site does not say
  record Missing(Wanted wanted, Sha256 sum, long size) implements Standing {}

  record Unavailable(Trouble trouble) implements Standing {}
}
