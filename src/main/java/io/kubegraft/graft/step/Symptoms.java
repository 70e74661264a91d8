package io.kubegraft.graft.step;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a host shows about its services and system pods. Times are seconds on the host's clock.
///
/// @param configured when kubeadm last wrote the kubelet's flags; 0 if it never did
/// @param manifests when each static pod's manifest last changed, by name without the extension
/// @param errors of the running kubelet, the oldest first
/// @param logs of crashing pods and of kube-proxy
/// @param unregistered the kubelet's latest failure to register its Node
/// @param deadService the address of the `kubernetes` Service, if kube-proxy runs and the host
///   can't connect to it
record Symptoms(
    long now,
    long configured,
    Map<String, Unit> units,
    Map<String, Long> manifests,
    List<PodError> errors,
    List<Container> running,
    List<ContainerLog> logs,
    Optional<JournalLine> unregistered,
    Optional<String> deadService) {

  /// An installed systemd service.
  ///
  /// @param state systemd's SubState
  /// @param journal the last lines of its own processes, if it has failed
  record Unit(String state, List<JournalLine> journal) {
    boolean hasFailed() {
      return state.equals("failed") || state.startsWith("auto-restart");
    }

    boolean isStopped() {
      return state.equals("dead");
    }
  }

  record JournalLine(long time, String pid, String text) {}

  /// @param uid empty if the kubelet's message has none
  /// @param container empty if the error concerns the whole pod
  /// @param reason the kubelet's, such as `CrashLoopBackOff`; {@link #REJECTED}; or empty
  record PodError(
      long time,
      String namespace,
      String pod,
      String uid,
      String container,
      String reason,
      String message) {
    static final String REJECTED = "Rejected";
  }

  record Container(long started, String namespace, String pod, String name) {}

  /// @param path `/var/log/pods/NAMESPACE_POD_UID/CONTAINER/RESTARTS.log`
  record ContainerLog(long modified, String path, List<String> lines) {
    int restarts() {
      return Integer.parseInt(path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.')));
    }
  }
}
