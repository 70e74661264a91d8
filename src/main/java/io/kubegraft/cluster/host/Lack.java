package io.kubegraft.cluster.host;

/// What a node in service lacks beside its siblings.
///
/// @param have how many nodes of its kind have it
/// @param of how many were compared, itself included
public record Lack(HostItem item, int have, int of) {}
