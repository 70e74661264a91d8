package io.kubegraft.graft.node;

import io.kubegraft.graft.copy.TrustedCas;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a node was given of its site's files, and what the host had in their place. The record lies
/// on the host and is written before each change, so any later run, from any machine, can finish
/// the change or take it back.
final class Brought {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private static String script(String title) {
    return Script.of(title).then("set -eu").file("graft/node/brought.sh").text();
  }

  /// How a service that runs reads the files of a folder again. NetworkManager is not restarted:
  /// that could take the connection down.
  private static final Map<String, Reload> RELOADS =
      new TreeMap<>(
          Map.of(
              "/etc/NetworkManager/conf.d/", new Reload("reload", "NetworkManager"),
              "/etc/systemd/resolved.conf", new Reload("restart", "systemd-resolved"),
              "/etc/modules-load.d/", new Reload("restart", "systemd-modules-load"),
              "/etc/sysctl.d/", new Reload("restart", "systemd-sysctl")));

  private record Reload(String verb, String unit) {
    String inScript() {
      return "if systemctl is-active --quiet %2$s; then systemctl %1$s %2$s; fi\n"
          .formatted(verb, unit);
    }
  }

  private final Host host;

  Brought(Host host) {
    this.host = host;
  }

  /// Before these paths are written.
  void remember(Collection<String> paths) {
    if (!paths.isEmpty()) {
      record(
          paths.stream()
              .map(path -> "remember " + Shell.quote(path) + "\n")
              .collect(Collectors.joining()));
    }
  }

  /// Before the host gets these texts of {@link HostsFile}.
  void rememberHosts(Map<String, String> texts) {
    remember(texts.keySet().stream().filter(path -> !path.equals(HostsFile.PATH)).toList());
    String old = HostsFile.read(host);
    String text = texts.getOrDefault(HostsFile.PATH, old);
    List<String> changes =
        Stream.concat(onlyIn(old, text).map("-"::concat), onlyIn(text, old).map("+"::concat))
            .toList();
    if (!changes.isEmpty()) {
      record("remember_hosts " + Shell.words(changes) + "\n");
    }
  }

  private static Stream<String> onlyIn(String text, String other) {
    var others = other.lines().collect(Collectors.toSet());
    return text.lines().filter(line -> !line.isBlank() && !others.contains(line));
  }

  private void record(String entries) {
    host.must(
        script("record what the host has now") + "open_record\n" + entries + "close_record\n",
        LIMIT);
  }

  /// Whether a run was cut off between writing files and {@link #reload}.
  boolean needsReload() {
    return !changed().isEmpty();
  }

  private List<String> changed() {
    return host.must(
            script("read which files were changed")
                + "[ ! -f \"$record/changed\" ] || sort -u \"$record/changed\"\n",
            LIMIT)
        .lines()
        .toList();
  }

  /// Has the host's programs read the files that were written.
  void reload() {
    reload(changed -> "remember_written\n" + TrustedCas.update(changed));
  }

  private void reload(Function<List<String>, String> first) {
    List<String> changed = changed();
    if (!changed.isEmpty()) {
      host.must(
          script("load the changed files")
              + first.apply(changed)
              + reloads(changed)
              + "rm \"$record/changed\"\n",
          LIMIT);
    }
  }

  private static String reloads(List<String> changed) {
    boolean units = changed.stream().anyMatch(path -> path.startsWith("/etc/systemd/system/"));
    return (units ? "systemctl daemon-reload\n" : "")
        + RELOADS.entrySet().stream()
            .filter(folder -> changed.stream().anyMatch(path -> path.startsWith(folder.getKey())))
            .map(folder -> folder.getValue().inScript())
            .collect(Collectors.joining());
  }

  /// Gives the host its own files and lines of /etc/hosts back, unless somebody has changed such a
  /// file since. What Kubespray wrote for the cluster's DNS, the pod network and the renewal of
  /// certificates goes, too, also from a host that has no record. The record stays until the host
  /// is clean: it tells a second try which files are the host's own.
  void takeAway() {
    restore("drop_kubesprays\n");
  }

  private void restore(String then) {
    host.must(
        script("remove the site's files") + "open_record\nrestore_files\nrestore_hosts\n" + then,
        LIMIT);
    reload(TrustedCas::rebuild);
  }

  /// As [#takeAway], for a host that was only staged, on which nothing is Kubespray's. The record
  /// begins anew.
  void giveBack() {
    restore("");
    host.must(script("forget the site's files") + "rm -r \"$record\"\n", LIMIT);
  }

  /// The lines of /etc/hosts that it was given.
  List<String> hostsLines() {
    return host.run(
            script("read which lines were added") + "sed -n 's/^+//p' \"$record/hosts\"\n", LIMIT)
        .stdout()
        .lines()
        .toList();
  }
}
