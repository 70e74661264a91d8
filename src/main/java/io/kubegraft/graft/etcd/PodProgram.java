package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.NeededImages;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.host.OwnProcesses;
import io.kubegraft.observe.host.Script;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Companion;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The image of the etcd that kubeadm runs. Nothing else of its manifest changes.
final class PodProgram implements MemberProgram {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Pattern IMAGE = Pattern.compile("(?m)^([ -]+image: *)\\S+$");

  private static final String LOGS = "/var/log/pods/kube-system_etcd-*/etcd/*.log";

  /// The first may find a port or the database still held by the old one.
  private static final int STARTS = 3;

  /// Not in the folder of manifests: a kubelet takes what lies there for a pod.
  private static final String NEXT = "/etc/kubernetes/kubegraft-etcd.next";

  private static final String OLD = "/var/lib/kubegraft/replaced/etcd.yaml";
  private static final String SCRIPT = "/var/lib/kubegraft/etcd-restart.sh";

  private final Host host;
  private final String image;

  /// Names of its log files: those before the last restart, and those seen since.
  private Set<String> earlier = Set.of();

  private final Set<String> started = new HashSet<>();

  /// @param image the new one
  PodProgram(Host host, String image) {
    this.host = host;
    this.image = image;
  }

  private String read(String path) {
    return host.read(path)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .orElseThrow(() -> failure(path + " is not there"));
  }

  private StepException failure(String what) {
    return new StepException(
        Code.UPGRADE_ETCD,
        host.name() + ": " + what,
        Next.on(host.name(), "ls -l /etc/kubernetes/manifests")
            .then(CompanionAction.keep(Companion.ETCD)));
  }

  @Override
  public void prepare() {
    if (IMAGE.matcher(read(EtcdEnv.POD)).results().count() != 1) {
      throw failure(EtcdEnv.POD + " does not name exactly one image");
    }
    NeededImages.demand(host, List.of(image));
  }

  @Override
  public Optional<String> change() {
    String old = read(EtcdEnv.POD);
    String changed = IMAGE.matcher(old).replaceFirst("$1" + Matcher.quoteReplacement(image));
    if (!changed.equals(old)) {
      host.must("mkdir -p /var/lib/kubegraft/replaced", LIMIT);
      write(OLD, old);
    }
    restart(changed);
    return Optional.empty();
  }

  @Override
  public Optional<String> hopeless() {
    started.addAll(logs());
    started.removeAll(earlier);
    return started.size() < STARTS ? Optional.empty() : Optional.of("it ends after each start");
  }

  /// A kubelet begins a file for each start.
  private Set<String> logs() {
    return host.run("# list the logs of etcd\n" + OwnProcesses.functions() + "pod_logs etcd", LIMIT)
        .stdout()
        .lines()
        .collect(Collectors.toSet());
  }

  @Override
  public void takeBack() {
    restart(read(OLD));
  }

  private void write(String path, String text) {
    FileMode mode = host.modeOf(EtcdEnv.POD);
    host.write(path, text.getBytes(StandardCharsets.UTF_8), mode);
  }

  private void restart(String manifest) {
    earlier = logs();
    started.clear();
    write(NEXT, manifest);
    write(SCRIPT, OwnProcesses.functions() + Script.beside(PodProgram.class, "pod-restart.sh"));
    host.must(
        "systemd-run --quiet --wait --collect --unit kubegraft-etcd /bin/sh %s %s"
            .formatted(SCRIPT, NEXT),
        LIMIT);
  }

  /// kubeadm has never turned that API on, so what its log has is somebody's own doing.
  @Override
  public void shortenLog() {
    throw failure("etcd's log has requests of version 2 of its API, and 3.6 would not start");
  }

  @Override
  public void settle() {}

  @Override
  public String log() {
    return host.must(
        // A flag that it does not know stands first, above a long help.
        """
        # read the log of etcd
        %s
        log=$(pod_logs etcd | while read -r f; do [ ! -s "$f" ] || echo "$f"; done | head -n 1)
        { grep -m 2 -E '"level":"(fatal|panic)"|flag provided' "$log"; tail -n 5 "$log"; } | uniq
        """
            .formatted(OwnProcesses.functions()),
        LIMIT);
  }

  @Override
  public Next look() {
    return Next.on(host.name(), "tail -n 50 " + LOGS);
  }
}
