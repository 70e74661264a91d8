package io.kubegraft.view.cluster;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.etcd.EtcdAlarm;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.etcd.EtcdCommands;
import io.kubegraft.plan.etcd.SickMembers;
import io.kubegraft.plan.grow.NodeDiagnosis;
import io.kubegraft.problem.Next;
import io.kubegraft.view.text.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What to do about what a status shows, wherever something is wrong.
final class StatusNext {
  /// More commands of a kind say no more than the first ones.
  private static final int EACH = 3;

  private StatusNext() {}

  static Next of(StatusText.Status status) {
    List<Next> all = new ArrayList<>();
    if (!CertificateText.endingSoon(status).isEmpty()) {
      all.add(
          Next.kubegraft("certs").as("lists all certificates").then(Next.kubegraft("certs renew")));
    }
    alarm(status).forEach(all::add);
    all.add(new StoreText(status).next());
    members(status).limit(EACH).forEach(all::add);
    servers(status).limit(EACH).forEach(all::add);
    status.diagnoses().stream().limit(EACH).map(NodeDiagnosis::next).forEach(all::add);
    List<String> diagnosed = status.diagnoses().stream().map(NodeDiagnosis::host).toList();
    List<String> down =
        status.cluster().nodes().stream()
            .filter(node -> !node.ready().isHealthy())
            .map(Node::name)
            .filter(name -> !status.notInInventory().contains(name) && !diagnosed.contains(name))
            .toList();
    down.stream()
        .limit(EACH)
        .map(node -> Next.on(node, "systemctl status kubelet --no-pager"))
        .forEach(all::add);
    List<String> aside = aside(status);
    if (!aside.isEmpty()) {
      all.add(
          Next.only(String.join(",", aside), "")
              .as("fixes what is outdated there, before new hosts join"));
    } else if (!status.drifts().isEmpty() || !status.unfinished().isEmpty()) {
      all.add(Next.kubegraft("apply").as("fixes what is outdated or unfinished"));
    } else if (!down.isEmpty()
        || status.diagnoses().stream().anyMatch(it -> it.kind() == NodeDiagnosis.Kind.FAULT)) {
      all.add(
          Next.kubegraft("apply")
              .as("starts stopped kubelets, including those with an expired certificate"));
    }
    down.stream()
        .limit(1)
        .map(node ->
            Next.kubegraft("remove " + node + " --offline").as("only if its machine is lost"))
        .forEach(all::add);
    status.derived().hosts().entrySet().stream()
        .filter(host -> host.getValue() instanceof Derived.OnHost.NotSeen)
        .map(Map.Entry::getKey)
        .filter(host -> !down.contains(host))
        .sorted()
        .limit(EACH)
        .map(host -> Next.on(host, "true").as("must succeed"))
        .forEach(all::add);
    return Next.all(all.stream());
  }

  /// Hosts with drift that the next apply would not look at, because hosts of the inventory are
  /// still to join.
  private static List<String> aside(StatusText.Status status) {
    return status.notInCluster().isEmpty()
        ? List.of()
        : status.drifts().stream()
            .flatMap(drift -> drift.place().host().stream())
            .distinct()
            .sorted(Names.COUNTED)
            .toList();
  }

  /// All members tell of it, and it is settled for all through any of them.
  private static Stream<Next> alarm(StatusText.Status status) {
    return status.cluster().etcd().members().stream()
        .flatMap(member ->
            EtcdAlarm.in(member.health()).stream()
                .flatMap(alarm ->
                    Stream.ofNullable(status.memberHosts().get(member.id()))
                        .map(host ->
                            SickMembers.disarming(
                                alarm, host, new EtcdCommands(status.cluster())))))
        .limit(1);
  }

  private static Stream<Next> members(StatusText.Status status) {
    return status.cluster().etcd().members().stream()
        .filter(member -> !member.health().isHealthy() && !member.learner())
        .filter(member -> EtcdAlarm.in(member.health()).isEmpty())
        .filter(member -> status.store().broken(member, status.cluster().etcd()).isEmpty())
        .flatMap(member ->
            status.membersNotInInventory().stream()
                    .anyMatch(text -> text.startsWith(member.name() + " at "))
                ? Stream.of(
                    Next.kubegraft("remove " + member.name() + " --offline")
                        .as("only if its machine is lost"))
                : Stream.ofNullable(status.memberHosts().get(member.id()))
                    .map(host ->
                        new EtcdCommands(status.cluster())
                            .look(host)
                            .then(
                                status.derived().hosts().isEmpty()
                                    ? SickMembers.DEEP
                                    : Next.none())));
  }

  private static Stream<Next> servers(StatusText.Status status) {
    return status.cluster().api().servers().stream()
        .filter(server -> !StatusText.health(status, server).isHealthy())
        .map(ApiServer::node)
        .map(node ->
            Next.on(node, "crictl ps -a --name kube-apiserver")
                .as("shows whether it is running; for its logs: crictl logs ID"));
  }
}
