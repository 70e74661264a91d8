package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.UnitLog;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The program of etcd.service, with etcdctl and etcdutl beside it.
///
/// Each restart is one job of systemd's: it comes to its end when kubegraft is gone.
///
/// @param archive of the new release, on the host
record ServiceProgram(Host host, String archive) implements MemberProgram {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static final Pattern REASON =
      Pattern.compile("\"level\":\"(fatal|panic)\"|^panic|^invalid ");

  /// In /run: gone at the next boot, whatever happens to kubegraft.
  private static final String ONCE = "/run/systemd/system/etcd.service.d/kubegraft-log";

  static final String RESTART =
      """
      systemctl reset-failed etcd.service 2>/dev/null || :
      systemctl restart etcd.service
      """;

  private Script script(String title, String function) {
    return Script.of(title, "graft/etcd/service-programs.sh")
        .with("archive", archive)
        .then(function);
  }

  @Override
  public void prepare() {
    host.must(script("try the new etcd", "try_new"), LIMIT);
  }

  @Override
  public Optional<String> change() {
    settle();
    host.must(script("replace etcd's binaries", "new_programs"), LIMIT);
    Output restarted = host.run(RESTART, LIMIT);
    return restarted.ok() ? Optional.empty() : Optional.of("etcd.service did not start");
  }

  /// systemd has said it at the start.
  @Override
  public Optional<String> hopeless() {
    return Optional.empty();
  }

  @Override
  public void takeBack() {
    host.must(script("roll back etcd's binaries", "old_programs").then(RESTART), LIMIT);
  }

  /// A snapshot after every entry ends the part of the log that is read at a start.
  @Override
  public void shortenLog() {
    host.must(
        Script.of("restart etcd with a snapshot after every entry", "graft/etcd/snapshot-often.sh")
            .with("once", ONCE)
            .then(RESTART),
        LIMIT);
  }

  @Override
  public void settle() {
    host.must(
        "[ ! -e %1$s.conf ] || { rm -f %1$s.conf %1$s.env && systemctl daemon-reload; }"
            .formatted(ONCE),
        LIMIT);
  }

  @Override
  public String log() {
    List<String> lines = UnitLog.of(host, EtcdUnit.NAME, 300).lines().toList();
    // After a panic the last lines are a stack, and the reason stands far above.
    return Stream.concat(
            lines.stream().filter(REASON.asPredicate()).limit(2),
            lines.stream().skip(Math.max(0, lines.size() - 5)))
        .distinct()
        .map(line -> line.replaceFirst(",\"stacktrace\":.*", "}"))
        .collect(Collectors.joining("\n"));
  }

  @Override
  public Next look() {
    return Next.on(host.name(), "journalctl -u etcd -n 100");
  }
}
