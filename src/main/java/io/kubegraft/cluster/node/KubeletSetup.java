package io.kubegraft.cluster.node;

import io.kubegraft.cluster.host.Installed;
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
/// @param glibc the host's, such as `2.36`; empty if it has another libc
/// @param obsoleteFlagsIn files that give it `--pod-infra-container-image` or
///   `--container-runtime=remote`
/// @param otherKubeadms paths of those that do not lie beside it
/// @param containerd as it runs; empty if it is not known
public record KubeletSetup(
    String program,
    Optional<String> owner,
    List<String> arguments,
    Map<String, Boolean> gates,
    int cgroupVersion,
    boolean acceptsCgroup1,
    long freeKib,
    String glibc,
    List<String> obsoleteFlagsIn,
    List<String> otherKubeadms,
    Optional<Installed> containerd,
    Optional<Installed> runc) {
  public KubeletSetup {
    arguments = List.copyOf(arguments);
    gates = Map.copyOf(gates);
    obsoleteFlagsIn = List.copyOf(obsoleteFlagsIn);
    otherKubeadms = List.copyOf(otherKubeadms);
  }

  /// The path of its configuration file.
  public Optional<String> config() {
    return arguments.stream()
        .filter(argument -> argument.startsWith("--config="))
        .map(argument -> argument.substring("--config=".length()))
        .reduce((_, last) -> last);
  }

  public boolean isOfKubespray() {
    return config().equals(Optional.of("/etc/kubernetes/kubelet-config.yaml"));
  }

  /// Whether it reads the file that kubeadm makes of ConfigMap kubelet-config.
  public boolean isOfKubeadm() {
    return config().equals(Optional.of("/var/lib/kubelet/config.yaml"));
  }
}
