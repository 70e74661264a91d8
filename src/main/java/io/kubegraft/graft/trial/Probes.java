package io.kubegraft.graft.trial;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.remote.Host;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// All that a {@link Trial} does to a cluster. Safe for use by many threads.
public interface Probes {
  /// Who takes part in a trial.
  ///
  /// @param name in attempts: the node's, but for a second pod on one node
  /// @param host empty for one that is not opened: its pod only answers
  record Party(String name, String node, Optional<Host> host) {
    public static Party of(String node, Host host) {
      return new Party(node, node, Optional.of(host));
    }
  }

  /// A party's pod, until it is closed.
  interface Pod extends AutoCloseable {
    Party party();

    /// Whether it started.
    Attempt start();

    String uid();

    String address();

    String image();

    @Override
    void close();
  }

  /// @param image for a party whose host can't be asked for its own
  Pod start(Party party, Optional<String> image, Progress progress);

  /// Every API server, and whether it answers.
  List<ApiServer> apiServers();

  /// A Ready node in service that is none of these.
  Optional<String> nodeBut(Set<String> nodes);

  /// From a pod to the cluster's DNS, the API's Service, these API servers and these pods.
  List<Attempt> from(Pod pod, List<ApiServer> servers, List<Pod> others);

  List<Attempt> toKubelet(ApiServer server, String node);

  /// Which way between two pods is closed, or for which size.
  String explain(Attempt failure, Pod from, Pod to);
}
