package io.kubegraft.cluster.upgrade;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// Who depends on the API as it is, and whom it depends on.
///
/// @param deprecated what clients have asked for since the API servers were started
/// @param unread why an API server did not tell, by its node
/// @param webhooks those without whose answer no pod is created or evicted

public record ApiUse(
    List<DeprecatedApi> deprecated, Map<String, String> unread, List<Webhook> webhooks) {
  public ApiUse {
    deprecated = List.copyOf(deprecated);
    unread = Map.copyOf(unread);
    webhooks = List.copyOf(webhooks);
  }

  /// @param groupVersion such as `flowcontrol.apiserver.k8s.io/v1beta3`
  /// @param removedIn such as `1.32`; empty if it is not to be removed
  public record DeprecatedApi(String groupVersion, String resource, String removedIn) {}

  /// @param configuration `kind/name`, as kubectl takes it
  /// @param service `namespace/name`
  /// @param judgesItself whether it is surely asked about its own pods, too
  /// @param nodes of the Service's ready endpoints; an empty name for one that is on no node
  public record Webhook(
      String configuration, String service, boolean judgesItself, Set<String> nodes) {
    public Webhook {
      nodes = Set.copyOf(nodes);
    }
  }
}
