package io.kubegraft.cluster.host;

import java.util.List;
import java.util.Optional;

/// A newcomer beside its siblings.
///
/// @param asked the siblings that were opened for it
/// @param answered those of them that told what they have
/// @param lacking what all that answered have, and the newcomer hasn't; empty if that is not known
public record Comparison(
    List<String> asked, List<String> answered, Optional<List<HostItem>> lacking) {
  public Comparison {
    asked = List.copyOf(asked);
    answered = List.copyOf(answered);
  }
}
