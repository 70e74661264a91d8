package io.kubegraft.plan.step;

import java.util.List;
import java.util.Optional;

/// Something that a step does to the cluster. Shared code decides by effects, never by the type of
/// an action, so a new step gets every rule that applies to it. An action lists its effects in its
/// {@link Handling}; what it restarts in a particular plan is the step's {@link Disruption}.
public sealed interface Effect {

  /// Checks and fixes a host that is about to get binaries.
  record PreparesHost() implements Effect {}

  record JoinsWorker() implements Effect {}

  /// @param address of its API server
  /// @param becomesWorker whether the host was no node before, and will run workloads too
  /// @param addsMember whether kubeadm adds an etcd member with it
  record JoinsControlPlane(String node, String address, boolean becomesWorker, boolean addsMember)
      implements Effect {}

  /// Lets pods onto a new node.
  record AdmitsNode() implements Effect {}

  record RunsSmokeTest(String node) implements Effect {}

  record AddsLearner() implements Effect {}

  record PromotesLearner() implements Effect {}

  /// @param dead whether the member's host is gone
  record RemovesMember(String id, boolean dead) implements Effect {}

  /// @param dead whether the node's host is gone
  record DeletesNode(String node, boolean controlPlane, boolean dead) implements Effect {}

  /// Removes the control plane from a node that stays.
  record Demotes(String node) implements Effect {}

  /// Is part of taking its host out of the cluster.
  record RemovesHost() implements Effect {}

  /// Cordons a node that the run will uncordon again.
  record BeginsTurn() implements Effect {}

  /// @param returns whether the node takes pods again later in the run
  record Drains(String node, boolean returns) implements Effect {}

  /// @param acceptedDaemonSets those that the operator does not wait for
  record EndsTurn(List<String> acceptedDaemonSets) implements Effect {}

  /// Evicts pods on every node, without a drain.
  record RestartsPods(Eviction eviction) implements Effect {}

  /// May restart its host's kubelet, even if the step's {@link Disruption} does not say so.
  record RestartsKubelet() implements Effect {}

  /// @param url of the API, as the kubelet will use it
  record RedirectsKubelet(String url) implements Effect {}

  /// Points an API server to other etcd members, and rewrites its manifest if it restarts.
  record RedirectsApiServer(Optional<String> node) implements Effect {}

  /// Brings back an API server that is down when the run starts.
  record RevivesApiServer(String node) implements Effect {}

  /// Rewrites or removes static pod manifests.
  ///
  /// @param names without the file extension
  record ChangesManifests(List<String> names) implements Effect {}

  /// @param live whether something that runs uses them; otherwise they only serve later joins and
  ///   upgrades
  /// @param rollback whether they undo an earlier change
  record ChangesSettings(boolean live, boolean rollback) implements Effect {}

  /// Changes something that all nodes depend on, such as cluster DNS or a CA.
  record AffectsAllNodes() implements Effect {}

  /// Makes API servers reject the service account tokens that were issued before.
  record InvalidatesTokens() implements Effect {}

  /// Deletes what a rollback of earlier steps would need.
  record PreventsRollback() implements Effect {}

  /// Makes its host give up the virtual IP permanently.
  record ReleasesVirtualIp() implements Effect {}

  /// Stops components on its host that the step does not start again.
  record StopsComponents() implements Effect {}

  /// Works on a host whose components are expected to be down until a later step.
  record Repairs() implements Effect {}

  /// Stops the API, or replaces its data, so a Lease does not survive the step.
  record StopsApi() implements Effect {}

  record StartsApi() implements Effect {}

  /// Finishes the first control plane of a new cluster, which can then be planned for.
  record CreatesCluster() implements Effect {}

  /// Is part of bringing back an etcd that has lost its quorum.
  record RecoversQuorum() implements Effect {}

  record FinishesRestore() implements Effect {}

  record TakesSnapshot() implements Effect {}

  record WritesBackup() implements Effect {}

  /// Verifies earlier steps, so a time window never holds it back.
  record Verifies() implements Effect {}

  /// Leaves the cluster as it was, even if it fails.
  record ChangesNothing() implements Effect {}

  /// Asks the operator whether to continue to a version.
  record Pauses(String version) implements Effect {}
}
