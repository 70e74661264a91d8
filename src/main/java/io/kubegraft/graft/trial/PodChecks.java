package io.kubegraft.graft.trial;

import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.Check.Kind;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.TrialPods;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The cluster checks that need a pod. They use the smoke test's pods, so the cluster removes those
/// of a killed run.
public final class PodChecks {
  private static final Duration START_LIMIT = Duration.ofSeconds(30);
  private static final Duration REACTION_LIMIT = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Work.Progress SILENT = (_, _, _) -> {};
  private static final Pattern REGISTRY =
      Pattern.compile("^([\\w-]+(?:\\.[\\w-]+)*\\.[a-z][\\w-]*)[:/]");

  private final KubeApi api;
  private final String dnsDomain;
  private final SharedPods pods;
  private final Map<String, String> pauseImages = new ConcurrentHashMap<>();

  public PodChecks(KubeApi api, String dnsDomain) {
    this.api = api;
    this.dnsDomain = dnsDomain;
    this.pods = new SharedPods(api, START_LIMIT, this::pauseImage);
  }

  private String pauseImage(Host host) {
    String image = pauseImages.get(host.name());
    if (image == null) {
      image = PodPackets.pauseImage(host);
      pauseImages.put(host.name(), image);
    }
    return image;
  }

  /// Starts a pod on a node, and uses the cluster's network from there. The outside name is that of
  /// the node's image registry, which an air-gapped site resolves too.
  ///
  /// @param via for the results' checks
  public List<CheckResult> network(String node, Host host, String via, Set<Kind> kinds) {
    try (Probes.Pod pod = pods.start(Probes.Party.of(node, host), Optional.empty(), SILENT)) {
      if (!pod.start().works()) {
        String why = "the test pod does not start: " + pod.start().failure().orElseThrow();
        return kinds.stream().map(it -> CheckResult.unknown(new Check(it, via, ""), why)).toList();
      }
      Map.Entry<String, Integer> service = api.trialPods().apiService();
      Map<Kind, String> targets = new EnumMap<>(Kind.class);
      targets.put(Kind.API_SERVICE, service.getKey());
      targets.put(Kind.CLUSTER_DNS, "kubernetes.default.svc." + dnsDomain);
      Matcher registry = REGISTRY.matcher(pod.image());
      if (registry.find()) {
        targets.put(Kind.OUTSIDE_DNS, registry.group(1));
      }
      targets.keySet().retainAll(kinds);
      boolean ipv6 = service.getKey().contains(":");
      List<List<String>> calls = new ArrayList<>();
      targets.forEach((kind, target) ->
          calls.add(
              kind == Kind.API_SERVICE
                  ? List.of("connect", kind.id(), target, service.getValue().toString())
                  : List.of("dns", PodPackets.query(target, ipv6), kind.id())));
      Map<String, String> output = PodPackets.of(pod).run(calls);
      List<CheckResult> results = new ArrayList<>();
      for (Kind kind : kinds) {
        Check check = new Check(kind, via, "");
        String said = output.getOrDefault(kind.id(), "the script printed no result");
        if (!targets.containsKey(kind)) {
          results.add(CheckResult.notApplicable(check));
        } else if (said.equals(PodPackets.OK)) {
          results.add(CheckResult.passed(check));
        } else {
          String verb = kind == Kind.API_SERVICE ? "reach" : "resolve";
          results.add(
              CheckResult.failed(
                  check,
                  "a new pod on %s can't %s %s: %s"
                      .formatted(node, verb, targets.get(kind), said)));
        }
      }
      return results;
    }
  }

  /// Creates a Job, which the controller manager must start, and a pod that fits no node, which the
  /// scheduler must mark as unschedulable. Nothing runs.
  ///
  /// @param host any node's, whose pause image passes the cluster's policies
  public List<CheckResult> controllers(Host host, Set<Kind> kinds) {
    TrialPods objects = api.trialPods();
    String name = TrialPods.newName();
    String image = pauseImage(host);
    try {
      Optional<String> refusal = objects.createUnschedulable(name, image);
      Map<Kind, CheckResult> results = new EnumMap<>(Kind.class);
      new Waiting(REACTION_LIMIT, PAUSE, SILENT)
          .stillMissing(
              () -> {
                kinds.forEach(kind -> results.put(kind, reaction(kind, name, refusal)));
                return results.values().stream()
                    .filter(it -> it.status() == CheckResult.Status.FAILED)
                    .map(CheckResult::detail)
                    .findFirst();
              },
              Next.apply())
          .ifPresent(why ->
              kinds.forEach(
                  kind -> results.putIfAbsent(kind, CheckResult.unknown(Check.of(kind), why))));
      return List.copyOf(results.values());
    } finally {
      objects.delete(name);
    }
  }

  private CheckResult reaction(Kind kind, String name, Optional<String> refusal) {
    Check check = Check.of(kind);
    boolean scheduler = kind == Kind.SCHEDULER;
    Optional<Boolean> reacted =
        scheduler ? api.trialPods().schedulerReacted(name) : api.trialPods().jobStarted(name);
    if (reacted.isEmpty()) {
      return CheckResult.unknown(
          check,
          "the cluster rejects the test's Job or pod" + refusal.map(": "::concat).orElse(""));
    }
    return reacted.get()
        ? CheckResult.passed(check)
        : CheckResult.failed(check, "it does not act on a new " + (scheduler ? "pod" : "Job"));
  }
}
