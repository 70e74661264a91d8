package io.kubegraft.graft.etcd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// The etcd of a host, by the host's own tools and certificates: while there is no API, and perhaps
/// no quorum.
final class OwnEtcd {
  static final Duration LIMIT = Duration.ofMinutes(2);

  /// What `room_for` ends with.
  private static final int NO_SPACE = 28;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Host host;

  private final Code code;

  OwnEtcd(Host host) {
    this(host, Code.RECOVERY);
  }

  /// @param code of a failure
  OwnEtcd(Host host, Code code) {
    this.host = host;
    this.code = code;
  }

  Host host() {
    return host;
  }

  String must(Script script, Duration limit) {
    Output output = host.run(script, limit);
    if (!output.ok()) {
      throw new StepException(
          code,
          host.name() + ": the step to " + output.script() + " failed: " + output.tail(),
          Next.on(
                  host.name(),
                  output.exit() == NO_SPACE || output.tail().contains("No space left")
                      ? "df -h; du -sh /var/backups/*"
                      : host.read(EtcdEnv.PATH).isPresent()
                          ? "journalctl -u etcd -n 50"
                          : "tail -n 50 " + PodProgram.LOGS)
              .thenApply());
    }
    return output.stdout();
  }

  /// How its member stands.
  ///
  /// @param answers whether it says anything
  /// @param leads whether it sees a leader: then there is a quorum
  /// @param members how many it has on its list
  record Standing(boolean answers, boolean leads, int members, long revision) {
    /// A cluster of one that serves.
    boolean alone() {
      return leads && members == 1;
    }
  }

  Standing standing() {
    String told =
        host.run(Script.of("query the etcd member", "graft/etcd/standing.sh"), LIMIT).stdout();
    String[] lines = told.split("\n");
    JsonNode status = json(lines[0]).path(0).path("Status");
    JsonNode members = lines.length > 1 ? json(lines[1]).path("members") : JSON.missingNode();
    return new Standing(
        !status.isMissingNode(),
        !status.path("leader").asText("0").equals("0"),
        members.size(),
        status.path("header").path("revision").asLong());
  }

  private static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return JSON.missingNode();
    }
  }
}
