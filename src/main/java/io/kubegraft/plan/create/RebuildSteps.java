package io.kubegraft.plan.create;

import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.layout.BackedUpCluster;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.plan.backup.RestoredPods;
import io.kubegraft.plan.node.LocalProxy;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps by which a cluster from a backup differs from a new one.
record RebuildSteps(CreateFindings found, BackedUpCluster backup, StepList steps) {
  /// Surviving watchers must relist. What they have seen is unknown, and each restore since the
  /// backup has added some billions to it.
  private static final long REVISION_BUMP = 100_000_000_000L;

  Step clusterKeys(Step after) {
    return restore(
        Phase.PREPARE,
        backup.controlPlaneHost(),
        backup.sharedFiles(),
        "existing certificates, tokens and encrypted Secrets stay valid",
        after);
  }

  Step etcdCa(Step after) {
    return restore(Phase.ETCD, backup.etcdHost(), backup.etcdCa(), "etcd keeps its CA", after);
  }

  private Step restore(
      Phase phase, String source, SortedMap<String, String> paths, String why, Step after) {
    return steps
        .in(phase)
        .add(
            after.host(),
            new CreateAction.RestoreFiles(
                backup.contents().file(), backup.manifest().id(), source, paths),
            why,
            List.of(after));
  }

  /// Empty if an interrupted run has restored it.
  Optional<Step> data(HostSpec member, Step claimed, List<Step> after) {
    if (found.on(member).facts().cluster().etcdData()) {
      return Optional.empty();
    }
    StepList.Section section = steps.in(Phase.ETCD);
    Step sent =
        section.add(
            member.name(),
            new BackupAction.Send(
                backup.contents().file(),
                backup.manifest().id(),
                backup.contents().snapshotBytes()),
            "all members start with the same data",
            List.of(claimed));
    return Optional.of(
        section.add(
            member.name(),
            new CreateAction.RestoreMember(found.blueprint().identity(), REVISION_BUMP),
            "this forces watchers that have seen newer data to relist",
            Stream.concat(after.stream(), Stream.of(sent)).toList()));
  }

  /// Also deletes the backup's lock, the leaders' leases and the old API servers' addresses.
  BackupAction.Settle settle() {
    StoredKeys stored = backup.contents().stored();
    Set<String> locks =
        Set.of(
            "kube-system/kubegraft",
            "kube-system/kube-controller-manager",
            "kube-system/kube-scheduler");
    return new BackupAction.Settle(
        found.blueprint().members().size(),
        backup.manifest().revision() + REVISION_BUMP,
        Stream.concat(
                stored.of("leases").stream().filter(key -> locks.contains(StoredKeys.name(key))),
                stored.of("masterleases").stream())
            .filter(_ -> found.first().state().apiServer().isEmpty())
            .toList());
  }

  List<Step> reconnect(Step api) {
    Blueprint blueprint = found.blueprint();
    Set<String> known = Set.copyOf(backup.contents().stored().names("nodes"));
    Step adopted =
        steps
            .in(Phase.CONTROL_PLANES)
            .add(
                blueprint.first(),
                new CreateAction.Adopt(
                    Stream.concat(Stream.of(blueprint.firstHost()), found.survivors().stream())
                        .map(HostSpec::nodeName)
                        .toList(),
                    found.newHosts().stream()
                        .skip(1)
                        .map(HostSpec::nodeName)
                        .filter(known::contains)
                        .toList(),
                    blueprint.endpoint()),
                "their machines are gone",
                List.of(api));

    return Stream.concat(
            Stream.of(adopted), found.survivors().stream().map(host -> reconnect(host, adopted)))
        .toList();
  }

  private Step reconnect(HostSpec worker, Step adopted) {
    Blueprint blueprint = found.blueprint();
    StepList.Section section = steps.in(Phase.WORKERS);
    Step last = adopted;
    String server = found.on(worker).facts().cluster().kubeletServer().orElse("");
    if (LocalProxy.isLoopback(server)) {
      last =
          section.add(
              worker.name(),
              new ControlPlaneAction.UpdateProxy(List.of(blueprint.firstServer())),
              "it lists the lost control planes",
              List.of(last));
    } else if (!server.equals("https://" + blueprint.endpoint())) {
      last =
          section.add(
              worker.name(),
              new ControlPlaneAction.Kubeconfigs(
                  Map.of("/etc/kubernetes/kubelet.conf", "https://" + blueprint.endpoint())),
              "it names a lost control plane",
              List.of(last));
    }
    last =
        section.add(
            worker.name(),
            new BackupAction.RestartNode(worker.nodeName(), blueprint.first(), true),
            new Disruption.Restarts(
                List.of(Disruption.Restarts.KUBELET, "kube-proxy"), worker.name()),
            "otherwise pods and rules remain that the API no longer has",
            List.of(last));
    return found.on(worker).pods().filter(HostPods::hasCrictl).isEmpty()
        ? last
        : section.add(
            worker.name(),
            new CreateAction.RestartNetwork(worker.nodeName(), blueprint.first()),
            new Disruption.Restarts("the pod network's agent", worker.name()),
            "after an outage it can take minutes to notice new nodes",
            List.of(last));
  }

  /// The new API server can't reach a webhook's pods until the workers are reconnected, so one that
  /// fails closed would reject the writes of `kubeadm init` and of the reconnection itself.
  boolean hasWebhooks() {
    StoredKeys stored = backup.contents().stored();
    return !stored.of("mutatingwebhookconfigurations").isEmpty()
        || !stored.of("validatingwebhookconfigurations").isEmpty();
  }

  Step enableWebhooks(List<Step> after) {
    String first = found.blueprint().first();
    return steps
        .in(Phase.FINISH)
        .add(
            first,
            new CreateAction.EnableWebhooks(),
            new Disruption.Restarts(Disruption.Restarts.API_SERVER, first),
            "it can now reach their pods",
            after);
  }

  /// Before the API is back, because a worker reconnects by itself if its address is the same. An
  /// interrupted run's API may have started new pods, which must stay.
  List<Step> stopNewerPods(Step after) {
    Set<String> restored = pods().unchanged();
    return pods().running().read().entrySet().stream()
        .filter(host ->
            host.getValue().hasCrictl() && !restored.containsAll(host.getValue().names().values()))
        .map(host ->
            steps
                .in(Phase.CONTROL_PLANES)
                .add(
                    host.getKey(),
                    new BackupAction.StopPods(RestoredPods.uids(host.getValue(), restored)),
                    "once the API is back, the kubelet would give them only one second to stop",
                    List.of(after)))
        .toList();
  }

  private RestoredPods pods() {
    SortedMap<String, HostPods> running = new TreeMap<>();
    if (found.first().state().apiServer().isEmpty()) {
      found
          .survivors()
          .forEach(host -> found.on(host).pods().ifPresent(pods -> running.put(host.name(), pods)));
    }
    return new RestoredPods(
        backup.contents().stored(), Optional.empty(), new HostAnswers<>(running, new TreeMap<>()));
  }

  List<Impact> impacts() {
    return pods().impacts();
  }

  List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    notes.add(
        new Note(
            "every change since %s is lost. The old control planes and etcd hosts must never be started again: they have the same keys"
                .formatted(backup.manifest().taken())));
    if (hasWebhooks()) {
      notes.add(
          new Note(
              "the backup's admission webhooks are disabled until the workers are reconnected, and stay so if the run stops earlier, until you resume it. Nothing that is written meanwhile is validated or mutated by them, so new pods lack injected sidecars",
              List.of(),
              Next.kubectl("get pods -A --sort-by=.metadata.creationTimestamp")
                  .as("afterwards, shows the new pods last; delete those that need a webhook")));
    }
    Set<String> listed =
        found.blueprint().hosts().stream().map(HostSpec::nodeName).collect(Collectors.toSet());
    List<String> others =
        backup.contents().stored().names("nodes").stream()
            .filter(node -> !listed.contains(node) && !backup.manifest().hosts().contains(node))
            .toList();
    if (!others.isEmpty()) {
      notes.add(
          new Note(
              "these nodes of the backup are not in the inventory, and are not reconnected: "
                  + Many.names(others),
              List.of(),
              Next.kubegraft("remove --offline " + Shell.word(others.getFirst()))
                  .as("afterwards, for each that is gone for good")));
    }
    return notes;
  }
}
