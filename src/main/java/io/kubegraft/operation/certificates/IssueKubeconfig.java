package io.kubegraft.operation.certificates;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.graft.controlplane.AdminKubeconfig;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.KubeadmPermissions;
import io.kubegraft.observe.call.Kubeconfig;
import io.kubegraft.observe.host.NameProbe;
import io.kubegraft.plan.node.BalancerNames;
import io.kubegraft.plan.node.LocalProxy;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.remote.Host;
import io.kubegraft.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A new administrator's kubeconfig.
///
/// @param notes what the operator should know about it
public record IssueKubeconfig(String text, List<String> notes) {
  private static final String SUPERUSERS = "system:masters";
  private static final String KUBESPRAY_BALANCER = "lb-apiserver.kubernetes.local";

  /// @param server the URL at which the operator reaches the API, if not the cluster's endpoint
  public static IssueKubeconfig of(
      Session session, String user, Duration validity, Optional<String> server) {
    LiveCluster cluster = session.cluster();
    ClusterState state = cluster.read();
    boolean bound = cluster.api().kubeadmPermissions().bindsClusterAdmins();
    String text =
        AdminKubeconfig.issue(
            cluster.api(),
            cluster.coordinator(),
            user,
            bound ? KubeadmPermissions.CLUSTER_ADMINS : SUPERUSERS,
            validity);
    return new IssueKubeconfig(
        Kubeconfig.pointedTo(text, server.orElseGet(() -> "https://" + endpoint(session, state)))
            .orElseThrow(),
        bound
            ? List.of()
            : List.of(
                "this cluster has no binding "
                    + KubeadmPermissions.CLUSTER_ADMINS
                    + ", so the user is in "
                    + SUPERUSERS
                    + ", which RBAC can't restrict"));
  }

  /// An endpoint that only the nodes' hosts files resolve, or that leads each node to itself, is of
  /// no use anywhere else.
  private static String endpoint(Session session, ClusterState state) {
    String endpoint = Endpoint.forJoining(session.spec(), state);
    String name = HostPort.host(endpoint);
    Host coordinator = session.cluster().coordinator();
    boolean onlyOnNodes =
        BalancerNames.isName(endpoint)
            && (name.equals(KUBESPRAY_BALANCER)
                || NameProbe.addresses(coordinator, name).contains("127.0.0.1"));
    return onlyOnNodes || LocalProxy.isLoopback("https://" + endpoint)
        ? Endpoint.coordinator(session.spec(), state)
        : endpoint;
  }
}
