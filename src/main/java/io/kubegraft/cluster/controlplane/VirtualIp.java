package io.kubegraft.cluster.controlplane;

import java.util.List;
import java.util.Map;

/// A control plane endpoint whose address moves between the control planes.
///
/// @param endpoint `HOST:PORT`
/// @param addresses to which it resolves
/// @param roles by inventory name, of each control plane that responds
public record VirtualIp(
    String endpoint, List<String> addresses, Map<String, VirtualIpRole> roles) {}
