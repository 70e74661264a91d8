package io.kubegraft.observe.host;

import io.kubegraft.cluster.value.Reported;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Finds the etcd members that can't start because their files are corrupt.
public final class CorruptionProbe {
  private CorruptionProbe() {}

  /// @return by inventory name, for each host that has a member, why its data is corrupt, if it is
  public static Map<String, Optional<String>> survey(Fleet fleet, List<String> hosts, int forks) {
    Script script =
        Script.of("look for corrupt etcd data", "observe/host/etcd-corruption.sh")
            .then(
                """
                [ -r /etc/etcd.env ] || etcd_is_pod || exit 0
                export_etcd_variables "$(etcd_settings)"
                echo member
                etcd_corruption "${ETCD_DATA_DIR:?}"
                """);
    Map<String, Optional<String>> members = new TreeMap<>();
    Answered.of(fleet, hosts, forks, host -> host.must(script, Duration.ofSeconds(20)))
        .read()
        .forEach((host, output) -> {
          if (!output.isEmpty()) {
            members.put(host, output.lines().skip(1).findFirst().map(Reported::line));
          }
        });
    return members;
  }
}
