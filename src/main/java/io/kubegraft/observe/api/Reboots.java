package io.kubegraft.observe.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.host.RebootMark;
import io.kubegraft.observe.call.Digests;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The ConfigMap that says which hosts a reboot in waves has reached. Not the Nodes: a member of
/// etcd may have none.
public final class Reboots {
  private static final String NAME = "kubegraft-reboot";
  private static final Pattern ENTRY =
      Pattern.compile("(rebooting|back) (\\w+) ([\\w-]+) (\\d{1,12}) (.+)");

  /// The hosts of a wave would overtake each other.
  private static final Object WRITING = new Object();

  private final OwnMaps own;

  Reboots(KubernetesClient client, KubernetesClient once, Writes writes) {
    this.own = new OwnMaps(client, once, writes, "kubegraft.io/reboot");
  }

  /// By inventory name.
  public Map<String, RebootMark> all() {
    return own.data(NAME).values().stream()
        .map(ENTRY::matcher)
        .filter(Matcher::matches)
        .collect(
            Collectors.toMap(
                it -> it.group(5),
                it ->
                    new RebootMark(
                        it.group(2),
                        it.group(3),
                        Long.parseLong(it.group(4)),
                        it.group(1).equals("back")),
                (first, _) -> first));
  }

  public void save(String host, RebootMark mark) {
    synchronized (WRITING) {
      own.change(
          NAME,
          data ->
              data.put(
                  key(host),
                  String.join(
                      " ",
                      mark.back() ? "back" : "rebooting",
                      mark.round(),
                      mark.bootId(),
                      Long.toString(mark.at()),
                      host)));
    }
  }

  public void forget(Predicate<RebootMark> which) {
    Map<String, RebootMark> all = all();
    if (all.values().stream().allMatch(which)) {
      own.delete(NAME);
    } else {
      own.change(
          NAME,
          data ->
              all.forEach((host, mark) ->
                  data.computeIfPresent(key(host), (_, entry) -> which.test(mark) ? null : entry)));
    }
  }

  /// An inventory name may have any sign.
  private static String key(String host) {
    return Digests.sha256(host.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
  }
}
