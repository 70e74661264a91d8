package io.kubegraft.cli.upgrade;

import io.kubegraft.cli.option.Choice;
import io.kubegraft.release.Architecture;
import java.util.Arrays;
import java.util.Iterator;

/// `amd64` or `arm64`, in any case.
final class ArchitectureChoice extends Choice<Architecture> {
  ArchitectureChoice() {
    super(Architecture.class);
  }

  /// What a shell offers.
  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Arrays.stream(Architecture.values()).map(Architecture::toString).iterator();
    }
  }
}
