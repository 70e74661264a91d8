package io.kubegraft.graft.node;

import io.kubegraft.cluster.host.Staged;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.graft.copy.TrustedCas;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.plan.step.StageAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The record that `--stage` keeps on a host, and what follows from it later.
public record StagedHost(Host host) {
  /// While it is there, the runtime counts as older than its files. A reboot ends both.
  static final String RESTART = "/run/kubegraft-restart-runtime";

  private static final Duration LIMIT = Duration.ofMinutes(3);

  public String begin(StageAction.Begin action) {
    if (host.run(
            "# look for a cluster's data\n[ -e /etc/kubernetes/kubelet.conf ] || [ -e /var/lib/etcd/member ]",
            LIMIT)
        .ok()) {
      throw new StepException(
          Code.HOST_LEFTOVER,
          host.name() + " is not staged: it has joined a cluster, or started to",
          Next.kubegraft("check " + host.name()));
    }
    host.must(
        script("note what is staged")
            .with("version", action.version())
            .arguments(action.paths())
            .then("put_mark \"$version\" begun; remember \"$@\""),
        LIMIT);
    return "noted";
  }

  public String end(StageAction.End action) {
    host.must(
        script("note that the host is staged")
            .with("version", action.version())
            .then("put_mark \"$version\" complete"),
        LIMIT);
    return "staged for " + action.version();
  }

  /// Those that it did not have before; empty if it is not staged.
  Optional<List<String>> paths() {
    return host.readText(Staged.FILES).map(text -> text.lines().toList());
  }

  /// Deletes what it got and its donor no longer has. The runtime may have read that, or will get
  /// other files now.
  void outdate(NodeModel donor) {
    Set<String> current =
        donor.files().stream().map(NodeModel.ModelFile::path).collect(Collectors.toSet());
    // Other steps bring these, from other donors.
    List<String> gone =
        paths().orElse(List.of()).stream()
            .filter(path ->
                !current.contains(path)
                    && !path.matches(".*/(kubectl|etcd|etcdctl|etcdutl|etcd-ca\\.crt)"))
            .toList();
    host.must(
        script("delete staged files that are outdated")
            .arguments(gone)
            .then("touch " + RESTART + "; drop \"$@\"")
            .then(TrustedCas.rebuild(gone)),
        LIMIT);
  }

  /// From now on its files are a node's.
  void forget() {
    host.must(
        script("forget what was staged").then("rm -f \"$mark\" \"$files\" \"$had\" \"$sums\""),
        LIMIT);
  }

  /// The record goes last, so a run that is cut off can be repeated.
  public String takeAway() {
    if (!new HostProbe().look(host, HostProbe.Ask.standard()).cluster().isOnlyStaged()) {
      throw new StepException(
          Code.REMOVAL,
          host.name() + ": nothing was removed: it is no longer only staged",
          Next.apply());
    }

    String stays = host.must(script("delete what was staged").then("take_away"), LIMIT).strip();
    new Brought(host).giveBack();
    WrittenSettings.takeBack(host);
    host.must(script("let containerd read its own files").then("reload"), LIMIT);
    forget();
    return Step.withNotes("removed; packages are kept", stays.lines().toList());
  }

  private static Script script(String title) {
    return Script.of(title, "graft/node/staged.sh")
        .with("mark", Staged.MARK)
        .with("files", Staged.FILES);
  }
}
