package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.ReplacedPrograms;
import io.kubegraft.graft.step.UnitLog;
import io.kubegraft.observe.host.EtcdKind;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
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

  private String script(String title, String body) {
    return "# "
        + title
        + "\nset -eu\n"
        + EtcdKind.functions()
        + ReplacedPrograms.functions()
        + "archive=%s\nprogram=$(etcd_program)\nbin=${program%%/*}\n"
            .formatted(Shell.quote(archive))
        + body;
  }

  @Override
  public void prepare() {
    host.must(script("try the new etcd", "\"$(unpack \"$archive\")/etcd\" --version\n"), LIMIT);
  }

  @Override
  public Optional<String> change() {
    settle();
    host.must(
        script(
            "replace etcd's programs",
            """
            for name in etcdctl etcdutl etcd; do
              replace "$(echo "${archive%.tar.gz}"/*)/$name" "$bin/$name"
            done
            """),
        LIMIT);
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
    host.must(
        script(
            "put etcd's old programs back",
            "for name in etcdctl etcdutl etcd; do restore \"$bin/$name\"; done\n" + RESTART),
        LIMIT);
  }

  /// A snapshot after every entry ends the part of the log that is read at a start.
  @Override
  public void shortenLog() {
    host.must(
        """
        # restart etcd with a snapshot after every entry
        set -eu
        once=%s
        mkdir -p "${once%%/*}"
        echo ETCD_SNAPSHOT_COUNT=1 >"$once.env"
        printf '[Service]\\nEnvironmentFile=%%s\\n' "$once.env" >"$once.conf"
        systemctl daemon-reload
        """
                .formatted(ONCE)
            + RESTART,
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
    List<String> lines =
        host.run(UnitLog.ofLastStart(EtcdUnit.NAME, 300), LIMIT).stdout().lines().toList();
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
