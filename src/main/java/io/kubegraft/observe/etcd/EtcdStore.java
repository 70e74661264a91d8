package io.kubegraft.observe.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.StoreReport;
import io.kubegraft.cluster.etcd.StoreSize;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.observe.call.EtcdCallException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Asks the members of etcd how much they store, and of what. A member that does not respond is
/// left out.
public record EtcdStore(EtcdApi etcd) {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration READING = Duration.ofMinutes(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  /// Of each kind so many keys are listed at most, and so many of their values weighed.
  private static final int PAGE = 500;

  private static final int PAGES = 10;
  private static final int WEIGHED = 24;
  private static final int MOST_KINDS = 2000;
  private static final int SHOWN = 5;

  /// By member ID.
  public Map<String, StoreSize> sizes(EtcdState state) {
    return each(
        state,
        member -> {
          JsonNode status = status(member);
          long quota = status.path("dbSizeQuota").asLong();
          if (quota == 0) {
            // Before 3.6 only its metrics tell.
            quota = metric(etcd.metrics(member), "etcd_server_quota_backend_bytes");
          }
          long bytes = status.path("dbSize").asLong();
          return new StoreSize(bytes, status.path("dbSizeInUse").asLong(bytes), Math.max(0, quota));
        });
  }

  JsonNode status(EtcdMember member) {
    return etcd.call(EtcdApi.door(member), EtcdApi.STATUS, "{}", LIMIT);
  }

  /// 0 if there is no such metric.
  static long metric(String metrics, String name) {
    Matcher value =
        Pattern.compile("(?m)^" + name + " (\\d+(\\.\\d+)?(e\\+\\d+)?)$").matcher(metrics);
    return value.find() ? (long) Double.parseDouble(value.group(1)) : 0;
  }

  /// The largest kinds of objects; none if etcd does not tell.
  public List<StoreReport.Kind> kinds(EtcdState state) {
    List<StoreReport.Kind> kinds = new ArrayList<>();
    try {
      for (EtcdMember member :
          state.voters().stream().filter(EtcdMember::isReadable).limit(1).toList()) {
        String from = "\0";
        for (int i = 0; i < MOST_KINDS; i++) {
          List<String> first = keys(range(member, from, "\0", 1));
          if (first.isEmpty()) {
            break;
          }
          String key = first.getFirst();
          // A `0` follows the slash.
          from =
              StoredKeys.prefix(key)
                  .map(prefix -> prefix.substring(0, prefix.length() - 1) + "0")
                  .orElse(key + "\0");
          kinds.add(kind(member, key, from));
        }
      }
    } catch (EtcdCallException e) {
      return List.of();
    }
    return kinds.stream()
        .collect(
            Collectors.toMap(
                StoreReport.Kind::name,
                it -> it,
                (one, other) ->
                    new StoreReport.Kind(
                        one.name(), one.objects() + other.objects(), one.bytes() + other.bytes())))
        .values()
        .stream()
        .sorted(Comparator.comparingLong(StoreReport.Kind::bytes).reversed())
        .limit(SHOWN)
        .toList();
  }

  private StoreReport.Kind kind(EtcdMember member, String first, String end) {
    JsonNode page = range(member, first, end, PAGE);
    long count = page.path("count").asLong();
    List<String> keys = new ArrayList<>(keys(page));
    for (int i = 1; i < PAGES && page.path("more").asBoolean(); i++) {
      page = range(member, keys.getLast() + "\0", end, PAGE);
      keys.addAll(keys(page));
    }
    ObjectNode reads = JSON.createObjectNode();
    int weighed = Math.min(WEIGHED, keys.size());
    for (int i = 0; i < weighed; i++) {
      reads
          .withArray("success")
          .addObject()
          .putObject("request_range")
          .put("key", bytes(keys.get(i * keys.size() / weighed)))
          .put("serializable", true);
    }
    long base64 =
        etcd
            .call(EtcdApi.door(member), "/v3/kv/txn", reads.toString(), READING)
            .findValuesAsText("value")
            .stream()
            .mapToLong(String::length)
            .sum();
    return new StoreReport.Kind(
        StoredKeys.kind(first), count, base64 * 3 / 4 * count / Math.max(1, weighed));
  }

  private JsonNode range(EtcdMember member, String from, String end, int limit) {
    return etcd.call(
        EtcdApi.door(member),
        "/v3/kv/range",
        JSON.createObjectNode()
            .put("key", bytes(from))
            .put("range_end", bytes(end))
            .put("limit", limit)
            .put("keys_only", true)
            .put("serializable", true)
            .toString(),
        READING);
  }

  private static byte[] bytes(String key) {
    return key.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static List<String> keys(JsonNode page) {
    return page.findValuesAsText("key").stream()
        .map(key -> new String(Base64.getDecoder().decode(key), StandardCharsets.ISO_8859_1))
        .toList();
  }

  static <T> Map<String, T> each(EtcdState state, Function<EtcdMember, T> question) {
    Map<String, T> answers = new TreeMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      state.voters().stream()
          .filter(EtcdMember::answers)
          .collect(
              Collectors.toMap(
                  EtcdMember::id, member -> threads.submit(() -> question.apply(member))))
          .forEach((id, answer) -> {
            try {
              answers.put(id, Calls.get(answer));
            } catch (EtcdCallException e) {
              log(e);
            }
          });
    }
    return answers;
  }

  static void log(EtcdCallException e) {
    System.getLogger(EtcdStore.class.getName())
        .log(System.Logger.Level.INFO, "{0}", e.getMessage());
  }
}
