package io.kubegraft.plan.step;

import java.util.Optional;

/// The trial of a node by a pod, before the node takes workloads.
///
/// @param wanted false with `--skip-smoke-test`
/// @param sibling what the node is compared with; empty if there is no other node
public record NodeTrial(boolean wanted, Optional<Sibling> sibling) {
  public static final NodeTrial SKIPPED = new NodeTrial(false, Optional.empty());

  /// A node in service.
  ///
  /// @param host its name in the inventory
  public record Sibling(String host, String nodeName) {}

  public static NodeTrial of(boolean skipped, Optional<Sibling> sibling) {
    return skipped ? SKIPPED : new NodeTrial(true, sibling);
  }

  /// As the end of a sentence.
  public String inWords() {
    return wanted
        ? "; smoke-test it with a pod" + sibling.map(it -> ", and one on " + it.host()).orElse("")
        : "; no smoke test (--skip-smoke-test)";
  }
}
