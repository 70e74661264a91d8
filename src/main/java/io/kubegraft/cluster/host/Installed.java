package io.kubegraft.cluster.host;

import java.util.Optional;

/// A program on a host.
///
/// @param version as it says itself
/// @param owner the package that it is from
public record Installed(String version, Optional<String> owner) {}
