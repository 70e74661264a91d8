package io.kubegraft.observe.api;

import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Replaceable;
import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.Check.Kind;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.observe.call.ApiWords;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The cluster checks that only read objects, and the ConfigMap for their baseline.
///
/// Times come from `managedFields`, which the API server writes with its own clock.
public final class CheckReads {
  private static final String NAMESPACE = "kube-system";
  private static final String LEASES =
      "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
  private static final List<String> WORKLOAD_KINDS =
      List.of("Deployment", "StatefulSet", "DaemonSet");

  /// A pod fails with these reasons because of a reboot, or by its own fault.
  private static final Set<String> EXPECTED_REASONS =
      Set.of("", "Terminated", "Shutdown", "NodeShutdown", "DeadlineExceeded", "Preempting");

  private static final Pattern BACK_OFF =
      Pattern.compile("back-off (?:(\\d{1,3})m)?(\\d{1,3})s restarting");

  /// Failures in more namespaces are no coincidence.
  private static final int INSPECTED_NAMESPACES = 20;

  private static final TokenFilter WORKLOAD =
      JsonPages.fields(
          "metadata/name",
          "metadata/namespace",
          "metadata/creationTimestamp",
          "metadata/deletionTimestamp",
          "metadata/managedFields/time",
          "metadata/managedFields/subresource",
          "spec/replicas",
          "status/readyReplicas",
          "status/numberReady",
          "status/desiredNumberScheduled");
  private static final TokenFilter POD =
      JsonPages.fields(
          "metadata/name",
          "metadata/namespace",
          "metadata/creationTimestamp",
          "metadata/deletionTimestamp",
          "metadata/ownerReferences",
          "spec/nodeName",
          "status/phase",
          "status/reason",
          "status/message",
          "status/containerStatuses/state/waiting/message",
          "status/conditions/type",
          "status/conditions/status");
  private static final TokenFilter LEASE =
      JsonPages.fields(
          "metadata/name",
          "metadata/managedFields/time",
          "spec/renewTime",
          "spec/leaseDurationSeconds");

  private final KubernetesClient client;
  private final KubernetesClient quick;
  private final InstantSource time;

  /// @param quick retries only briefly
  CheckReads(KubernetesClient client, KubernetesClient quick, InstantSource time) {
    this.quick = quick;
    this.client = client;
    this.time = time;
  }

  /// Every Deployment, StatefulSet and DaemonSet.
  ///
  /// @param since a workload that was edited after this time, or crashing before it, fails for its
  ///   own reasons
  public List<CheckResult> workloads(Optional<Instant> since) {
    List<CheckResult> results = new ArrayList<>();
    for (String kind : WORKLOAD_KINDS) {
      results.addAll(
          new JsonPages(client, "/apis/apps/v1/" + resource(kind), WORKLOAD)
              .all(json -> workload(fullName(json), json, since)));
    }
    return since.isEmpty() ? results : withEarlierCrashes(results, since.get());
  }

  /// A pod that crashes every few minutes is ready in between, and may have passed the baseline.
  private List<CheckResult> withEarlierCrashes(List<CheckResult> results, Instant since) {
    Set<String> crashing = new HashSet<>();
    results.stream()
        .filter(it -> it.status() == CheckResult.Status.FAILED)
        .map(it -> it.check().target().split("/", 2)[0])
        .distinct()
        .limit(INSPECTED_NAMESPACES)
        .flatMap(namespace -> pods("metadata.namespace=" + namespace).stream())
        .filter(pod -> time.instant().minus(crashLoopAge(pod)).isBefore(since))
        .forEach(pod -> crashing.addAll(workloadsOf(pod).keySet()));
    return results.stream()
        .map(it ->
            it.status() == CheckResult.Status.FAILED && crashing.contains(it.check().target())
                ? it.forOtherCause("it was already crashing")
                : it)
        .toList();
  }

  /// A kubelet's back-off doubles from 10 s, so the earlier ones add up to the current one, less 10
  /// s.
  private static Duration crashLoopAge(JsonNode pod) {
    long seconds = 0;
    for (JsonNode container : pod.at("/status/containerStatuses")) {
      Matcher backOff = BACK_OFF.matcher(container.at("/state/waiting/message").asText());
      if (backOff.find()) {
        long minutes = backOff.group(1) == null ? 0 : Long.parseLong(backOff.group(1));
        seconds = Math.max(seconds, 60 * minutes + Long.parseLong(backOff.group(2)) - 10);
      }
    }
    return Duration.ofSeconds(seconds);
  }

  /// One workload; see {@link HostChange#workloads}.
  public CheckResult workload(String name, String owner, Optional<Instant> since) {
    String[] workload = name.split("/", 2);
    String[] kindAndName = owner.split("/", 2);
    String apps = "/apis/apps/v1/namespaces/" + workload[0] + "/";
    Optional<JsonNode> deployment =
        kindAndName[0].equals("ReplicaSet")
            ? get(apps + "deployments/" + workload[1])
            : Optional.empty();
    return deployment
        .or(() -> get(apps + resource(kindAndName[0]) + "/" + kindAndName[1]))
        .map(json -> workload(name, json, since))
        .orElse(CheckResult.notApplicable(new Check(Kind.WORKLOAD, "", name)));
  }

  private static CheckResult workload(String name, JsonNode json, Optional<Instant> since) {
    Check check = new Check(Kind.WORKLOAD, "", name);
    int wanted = json.at("/spec/replicas").asInt(json.at("/status/desiredNumberScheduled").asInt());
    if (json.at("/status/readyReplicas").asInt(json.at("/status/numberReady").asInt()) > 0) {
      return CheckResult.passed(check);
    }
    if (wanted == 0 || json.path("metadata").has("deletionTimestamp")) {
      return CheckResult.notApplicable(check);
    }
    CheckResult failed = CheckResult.failed(check, "0 of " + wanted + " pods are ready");
    return since.isPresent() && !lastEdit(json).isBefore(since.get())
        ? failed.forOtherCause("it was edited meanwhile")
        : failed;
  }

  /// Writes to `status` and `scale` are not edits.
  private static Instant lastEdit(JsonNode object) {
    Instant last = instant(object.at("/metadata/creationTimestamp"));
    for (JsonNode entry : object.at("/metadata/managedFields")) {
      Instant written = instant(entry.path("time"));
      if (!entry.has("subresource") && written.isAfter(last)) {
        last = written;
      }
    }
    return last;
  }

  public Map<String, String> readyWorkloadsOn(String node) {
    Map<String, String> workloads = new HashMap<>();
    for (JsonNode pod : pods("spec.nodeName=" + node)) {
      boolean ready =
          pod.at("/status/conditions")
              .valueStream()
              .anyMatch(it ->
                  it.path("type").asText().equals("Ready")
                      && it.path("status").asText().equals("True"));
      if (ready && !pod.path("metadata").has("deletionTimestamp")) {
        workloads.putAll(workloadsOf(pod));
      }
    }
    return workloads;
  }

  private static Map<String, String> workloadsOf(JsonNode pod) {
    Map<String, String> workloads = new HashMap<>();
    for (JsonNode json : pod.at("/metadata/ownerReferences")) {
      PodInfo.Owner owner =
          new PodInfo.Owner(json.path("kind").asText(), json.path("name").asText());
      if (json.path("apiVersion").asText().equals("apps/v1")) {
        workloads.put(
            pod.at("/metadata/namespace").asText() + "/" + owner.workload(),
            owner.kind() + "/" + owner.name());
      }
    }
    return workloads;
  }

  /// The pods that a kubelet has evicted or rejected.
  ///
  /// @param node empty for all nodes
  public List<CheckResult> evictions(Optional<String> node, Optional<Instant> since) {
    List<CheckResult> results = new ArrayList<>();
    for (JsonNode pod :
        pods("status.phase=Failed" + node.map(",spec.nodeName="::concat).orElse(""))) {
      String reason = pod.at("/status/reason").asText();
      String message = ApiWords.firstLine(pod.at("/status/message").asText());
      boolean overOwnLimit = reason.equals("Evicted") && !message.contains("The node ");
      // The scheduler does not know all that a kubelet and its device plugins require of a new pod.
      boolean lostRace =
          reason.matches("OutOf.*|UnexpectedAdmissionError|TopologyAffinityError")
              && since.isPresent()
              && !lastEdit(pod).isBefore(since.get());
      if (!EXPECTED_REASONS.contains(reason) && !overOwnLimit && !lostRace) {
        Check check = new Check(Kind.EVICTION, pod.at("/spec/nodeName").asText(), fullName(pod));
        results.add(CheckResult.failed(check, reason + ": " + message));
      }
    }
    return results;
  }

  private List<JsonNode> pods(String selector) {
    return new JsonPages(client, "/api/v1/pods", POD).cached(selector, pod -> pod);
  }

  /// @param node empty for all nodes
  /// @param strict whether one missed renewal fails; otherwise only an expired lease does
  public List<CheckResult> nodeLeases(Optional<String> node, boolean strict) {
    // Before the request, which may take seconds.
    Instant now = time.instant();
    if (node.isPresent()) {
      return get(LEASES + "/" + node.get()).map(it -> lease(it, now, strict)).stream().toList();
    }
    return new JsonPages(client, LEASES, LEASE).all(it -> lease(it, now, strict));
  }

  /// A kubelet renews its lease four times within the lease's duration.
  private static CheckResult lease(JsonNode lease, Instant now, boolean strict) {
    Check check = new Check(Kind.NODE_LEASE, "", lease.at("/metadata/name").asText());
    Instant renewed =
        lease.at("/metadata/managedFields").isEmpty()
            ? instant(lease.at("/spec/renewTime"))
            : lastEdit(lease);
    long age = Duration.between(renewed, now).toSeconds();
    long duration = lease.at("/spec/leaseDurationSeconds").asLong(40);
    return age <= (strict ? duration * 3 / 8 : duration)
        ? CheckResult.passed(check)
        : CheckResult.failed(check, "its kubelet has not renewed it for " + age + " s");
  }

  /// An API that a Service in the cluster serves.
  ///
  /// @param name such as `v1beta1.metrics.k8s.io`
  /// @param service `namespace/name`
  public record AggregatedApi(String name, String path, String service, Instant created) {}

  public List<AggregatedApi> aggregatedApis() {
    return new JsonPages(
            client,
            "/apis/apiregistration.k8s.io/v1/apiservices",
            JsonPages.fields(
                "metadata/name",
                "metadata/creationTimestamp",
                "spec/group",
                "spec/version",
                "spec/service"))
        .all(json -> json).stream()
            .filter(json -> json.at("/spec/service").isObject())
            .map(json ->
                new AggregatedApi(
                    json.at("/metadata/name").asText(),
                    "/apis/%s/%s"
                        .formatted(
                            json.at("/spec/group").asText(), json.at("/spec/version").asText()),
                    json.at("/spec/service/namespace").asText()
                        + "/"
                        + json.at("/spec/service/name").asText(),
                    instant(json.at("/metadata/creationTimestamp"))))
            .toList();
  }

  /// @param service `namespace/name`
  public boolean hasReadyEndpoint(String service) {
    String[] name = service.split("/", 2);
    return get(
            "/apis/discovery.k8s.io/v1/namespaces/%s/endpointslices?labelSelector=kubernetes.io%%2Fservice-name%%3D%s"
                .formatted(name[0], name[1]))
        .stream()
        .flatMap(list -> list.path("items").valueStream())
        .flatMap(slice -> slice.path("endpoints").valueStream())
        .anyMatch(endpoint -> endpoint.at("/conditions/ready").asBoolean(true));
  }

  /// The data of a ConfigMap in kube-system; empty if there is none.
  public Map<String, String> configMap(String name) {
    return Optional.ofNullable(client.configMaps().inNamespace(NAMESPACE).withName(name).get())
        .map(map -> FromApi.orEmpty(map.getData()))
        .orElse(Map.of());
  }

  /// Unlike {@link Writes}, it does not wait a minute for a webhook that is down.
  public void replaceConfigMap(String name, Map<String, String> data) {
    quick
        .configMaps()
        .inNamespace(NAMESPACE)
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withData(data)
                .build())
        .unlock()
        .createOr(Replaceable::update);
  }

  public void deleteConfigMap(String name) {
    quick.configMaps().inNamespace(NAMESPACE).withName(name).delete();
  }

  private Optional<JsonNode> get(String path) {
    return Optional.ofNullable(client.raw(path))
        .map(text -> client.getKubernetesSerialization().unmarshal(text, JsonNode.class));
  }

  private static String resource(String kind) {
    return kind.toLowerCase(Locale.ROOT) + "s";
  }

  private static String fullName(JsonNode object) {
    return object.at("/metadata/namespace").asText() + "/" + object.at("/metadata/name").asText();
  }

  private static Instant instant(JsonNode text) {
    return text.isTextual() ? Instant.parse(text.asText()) : Instant.EPOCH;
  }
}
