package io.kubegraft.plan.step;

import io.kubegraft.release.Minor;
import java.util.Optional;
import java.util.stream.Stream;

/// A kubelet flag that has no effect, and that a newer kubelet rejects. An upgrade removes it.
public enum ObsoleteFlag {
  RUNTIME("--container-runtime=remote", new Minor(1, 27)),
  PAUSE_IMAGE("--pod-infra-container-image", new Minor(1, 35));

  private final String text;

  @SuppressWarnings("ImmutableEnumChecker") // A record of two ints.
  private final Minor rejectedFrom;

  ObsoleteFlag(String text, Minor rejectedFrom) {
    this.text = text;
    this.rejectedFrom = rejectedFrom;
  }

  public String text() {
    return text;
  }

  public boolean isRejectedBy(Minor kubelet) {
    return kubelet.compareTo(rejectedFrom) >= 0;
  }

  /// The newest of the flags that this version rejects. A kubelet skips at most two versions, so no
  /// upgrade step meets both.
  public static Optional<ObsoleteFlag> lastRejectedBy(String version) {
    return Minor.in(version)
        .flatMap(minor ->
            Stream.of(values()).filter(flag -> flag.isRejectedBy(minor)).reduce((_, last) -> last));
  }
}
