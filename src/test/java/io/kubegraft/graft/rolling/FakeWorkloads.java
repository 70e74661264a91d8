package io.kubegraft.graft.rolling;

import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.plan.step.WorkloadTerms;
import java.util.List;
import java.util.Set;

/// Workloads and their pods in the namespace `default` of a {@link FakeApi}. No controller acts on
/// them: a test adds the replacement of an evicted pod itself.
public final class FakeWorkloads {
  static final String PODS = "/api/v1/namespaces/default/pods/";
  static final String APPS = "/apis/apps/v1/namespaces/default/";

  private final FakeApi fake;

  public FakeWorkloads(FakeApi fake) {
    this.fake = fake;
    fake.put("/version", "{\"major\":\"1\",\"minor\":\"34\"}");
  }

  static WorkloadTerms terms(WorkloadPolicy policy, Impact... impacts) {
    return WorkloadTerms.of(policy, List.of(impacts), List.of());
  }

  /// It waits for one second.
  public static WorkloadGate gate(KubeApi api) {
    return new WorkloadGate(api, terms(new WorkloadPolicy(false, Set.of(), 1)));
  }

  /// With the ReplicaSets `NAME-5d` and `NAME-6e`.
  public FakeWorkloads deployment(String name, int replicas) {
    String rest =
        """
        "spec": {"replicas": %d, "selector": {"matchLabels": {"app": "%s"}}}, "status": {"readyReplicas": %1$d}
        """
            .formatted(replicas, name);
    fake.put(
        APPS + "deployments/" + name,
        """
        {"metadata": {"namespace": "default", "name": "%s", "labels": {"team": "a"}}, %s}
        """
            .formatted(name, rest));
    for (String hash : List.of("5d", "6e")) {
      fake.put(
          APPS + "replicasets/" + name + "-" + hash,
          """
          {"metadata": {"ownerReferences": [{"kind": "Deployment", "name": "%s", "controller": true}]}, %s}
          """
              .formatted(name, rest));
    }
    return this;
  }

  /// The pod `NAME-5d-ID` of a Deployment, with a readiness probe.
  public FakeWorkloads pod(String name, String id, String node, boolean ready) {
    return pod(name, "ReplicaSet", name + "-5d", id, node, ready(ready));
  }

  public FakeWorkloads unschedulable(String name, String id) {
    return pod(
        name,
        "ReplicaSet",
        name + "-5d",
        id,
        "",
        "{\"type\": \"PodScheduled\", \"reason\": \"Unschedulable\"}");
  }

  static String ready(boolean ready) {
    return "{\"type\": \"Ready\", \"status\": \"%s\"}".formatted(ready ? "True" : "False");
  }

  FakeWorkloads pod(
      String app, String kind, String owner, String id, String node, String condition) {
    fake.put(
        PODS + owner + "-" + id,
        """
        {"metadata": {"namespace": "default", "name": "%3$s-%4$s", "uid": "%3$s-%4$s", "labels": {"app": "%1$s"},
                      "ownerReferences": [{"kind": "%2$s", "name": "%3$s", "controller": true}]},
         "spec": {"nodeName": "%5$s", "containers": [{"name": "c", "readinessProbe": {}}]},
         "status": {"phase": "Running", "conditions": [%6$s]}}
        """
            .formatted(app, kind, owner, id, node, condition));
    return this;
  }

  /// The names of the pods that are not evicted.
  public List<String> left() {
    return fake.paths(PODS).stream().map(path -> path.substring(PODS.length())).toList();
  }
}
