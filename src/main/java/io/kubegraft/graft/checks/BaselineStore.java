package io.kubegraft.graft.checks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.checks.Baseline;
import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.HostChange;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.api.CheckReads;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// Keeps the baseline in a ConfigMap while a change is unverified, so a run that resumes from any
/// machine does not mistake the damage for the state before.
///
/// A cluster may reject the write, because a webhook is down or etcd is full. The run that repairs
/// it must still work, so that is only a note.
public final class BaselineStore {
  public static final String NAME = "kubegraft-checks";

  /// Damage that an operator has left alone for so long is the cluster's state.
  private static final Duration EXPIRY = Duration.ofDays(1);

  private static final String FORMAT = "1";
  private static final ObjectMapper JSON = new ObjectMapper();

  /// The ConfigMap's data. Each method throws a `KubernetesClientException` if the API fails.
  public interface Storage {
    Map<String, String> read();

    void write(Map<String, String> data);

    void delete();
  }

  private final Storage storage;
  private final InstantSource time;
  private Optional<String> failure = Optional.empty();
  private boolean written;

  BaselineStore(Storage storage, InstantSource time) {
    this.storage = storage;
    this.time = time;
  }

  public static BaselineStore in(KubeApi api) {
    CheckReads reads = api.checkReads();
    return new BaselineStore(
        new Storage() {
          @Override
          public Map<String, String> read() {
            return reads.configMap(NAME);
          }

          @Override
          public void write(Map<String, String> data) {
            reads.replaceConfigMap(NAME, data);
          }

          @Override
          public void delete() {
            reads.deleteConfigMap(NAME);
          }
        },
        api.time());
  }

  /// The baseline of an earlier run of this command, unless it has expired.
  public Optional<Baseline> load(String command) {
    Map<String, String> data = storage.read();
    if (!command.equals(data.get("command")) || !FORMAT.equals(data.get("format"))) {
      return Optional.empty();
    }
    try {
      if (Instant.parse(data.getOrDefault("saved", "")).plus(EXPIRY).isBefore(time.instant())) {
        return Optional.empty();
      }
      byte[] packed = Base64.getDecoder().decode(data.getOrDefault("baseline", ""));
      return Optional.of(
          parse(command, JSON.readTree(new GZIPInputStream(new ByteArrayInputStream(packed)))));
    } catch (IOException | IllegalArgumentException | DateTimeException e) {
      throw new StepException(
          Code.REGRESSION,
          "ConfigMap kube-system/" + NAME + " is corrupt, so an earlier change can't be verified",
          discard().thenApply(),
          e);
    }
  }

  static Next discard() {
    return Next.kubectl("-n kube-system delete configmap " + NAME)
        .as("accepts the cluster as it is now");
  }

  synchronized void save(Baseline baseline) {
    // Each attempt may wait for a webhook's timeout.
    if (failure.isPresent() && !written) {
      return;
    }
    try {
      storage.write(
          Map.of(
              "format", FORMAT,
              "command", baseline.command(),
              "saved", time.instant().toString(),
              "baseline", pack(json(baseline))));
      written = true;
    } catch (KubernetesClientException e) {
      failure = Optional.of(ApiWords.of(e));
    }
  }

  synchronized void delete() {
    try {
      storage.delete();
    } catch (KubernetesClientException e) {
      // The next run repeats the checks, and deletes it if they pass.
      failure = failure.or(() -> Optional.of(ApiWords.of(e)));
    }
  }

  /// Why a resumed run would have had nothing to compare with.
  synchronized Optional<String> failure() {
    return failure;
  }

  /// A ConfigMap holds 1 MB, and a large cluster has thousands of idle workloads and failed pods.
  private static String pack(JsonNode json) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      JSON.writeValue(new GZIPOutputStream(bytes), json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static JsonNode json(Baseline baseline) {
    ObjectNode root = JSON.createObjectNode().put("started", baseline.started().toString());
    baseline.audiences().forEach(root.putArray("audiences")::add);
    addChecks(root.putArray("skipped"), baseline.skipped());
    addChecks(root.putArray("tolerated"), baseline.tolerated());
    ArrayNode changes = root.putArray("changes");
    for (HostChange change : baseline.changes()) {
      ObjectNode json =
          changes
              .addObject()
              .put("host", change.host())
              .put("node", change.node())
              .put("what", change.what())
              .put("clusterWide", change.clusterWide())
              .put("inTurn", change.inTurn())
              .put("opened", change.opened().toString());
      change.workloads().forEach(json.putObject("workloads")::put);
      change.verified().ifPresent(time -> json.put("verified", time.toString()));
    }
    return root;
  }

  private static void addChecks(ArrayNode json, Set<Check> checks) {
    checks.forEach(it -> json.addArray().add(it.kind().id()).add(it.via()).add(it.target()));
  }

  private static Baseline parse(String command, JsonNode root) {
    List<HostChange> changes = new ArrayList<>();
    for (JsonNode json : root.path("changes")) {
      Map<String, String> workloads = new HashMap<>();
      json.path("workloads").forEachEntry((name, owner) -> workloads.put(name, owner.asText()));
      changes.add(
          new HostChange(
              json.path("host").asText(),
              json.path("node").asText(),
              json.path("what").asText(),
              json.path("clusterWide").asBoolean(),
              json.path("inTurn").asBoolean(),
              workloads,
              Instant.parse(json.path("opened").asText()),
              Optional.ofNullable(json.get("verified")).map(it -> Instant.parse(it.asText()))));
    }
    return new Baseline(
        command,
        Instant.parse(root.path("started").asText()),
        root.path("audiences").valueStream().map(JsonNode::asText).toList(),
        checks(root.path("skipped")),
        checks(root.path("tolerated")),
        changes);
  }

  private static Set<Check> checks(JsonNode json) {
    Set<Check> checks = new HashSet<>();
    for (JsonNode check : json) {
      Check.Kind.withId(check.path(0).asText())
          .ifPresent(
              kind -> checks.add(new Check(kind, check.path(1).asText(), check.path(2).asText())));
    }
    return checks;
  }
}
