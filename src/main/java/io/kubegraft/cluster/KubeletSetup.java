package io.kubegraft.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How a host's kubelet is started, and what another one would find there.
///
/// @param program its path; empty if kubelet.service names none
/// @param owner the package that it is from
/// @param arguments its command line as it runs
/// @param gates feature gates of its configuration file
/// @param cgroupVersion 1 or 2; 0 if the host didn't say
/// @param acceptsCgroup1 whether it is told to run on cgroup version 1 (`failCgroupV1: false`)
/// @param freeKib where releases are kept
public record KubeletSetup(
    String program,
    Optional<String> owner,
    List<String> arguments,
    Map<String, Boolean> gates,
    int cgroupVersion,
    boolean acceptsCgroup1,
    long freeKib) {
  public KubeletSetup {
    arguments = List.copyOf(arguments);
    gates = Map.copyOf(gates);
  }
}
