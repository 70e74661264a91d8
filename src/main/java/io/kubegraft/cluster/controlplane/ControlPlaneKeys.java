package io.kubegraft.cluster.controlplane;

import java.util.List;
import java.util.Map;

/// What decides whether a control plane can work with a backup's data.
///
/// @param kubernetes the tag of its API server's image
/// @param digests of the CAs and keys that it accepts, sorted, by {@link Rotated#id}
public record ControlPlaneKeys(String kubernetes, Map<String, List<String>> digests) {
  /// Among the encryption keys: it reads what is not encrypted.
  public static final String IDENTITY = "identity";
}
