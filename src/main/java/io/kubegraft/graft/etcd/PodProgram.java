package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.NeededImages;
import io.kubegraft.graft.step.SoleManifests;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Companion;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The image of the etcd that kubeadm runs. Nothing else of its manifest changes.
final class PodProgram implements MemberProgram {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Pattern IMAGE = Pattern.compile("(?m)^([ -]+image: *)\\S+$");

  static final String LOGS = "/var/log/pods/kube-system_etcd-*/etcd/*.log";

  /// The first may find a port or the database still held by the old one.
  private static final int STARTS = 3;

  private static final String OLD = "/var/lib/kubegraft/replaced/etcd.yaml";

  private final Host host;
  private final StaticPod pod;
  private final String image;

  /// Names of its log files: those before the last restart, and those seen since.
  private Set<String> earlier = Set.of();

  private final Set<String> started = new HashSet<>();

  /// @param image the new one
  PodProgram(Host host, String image) {
    this.host = host;
    this.pod = new StaticPod(host, "etcd");
    this.image = image;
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
    if (IMAGE.matcher(pod.manifest(Code.UPGRADE_ETCD).text()).results().count() != 1) {
      throw failure(EtcdEnv.POD + " does not name exactly one image");
    }
    SoleManifests.demand(host, List.of(pod.name()));
    NeededImages.demand(host, List.of(image));
  }

  @Override
  public Optional<String> change() {
    String old = pod.manifest(Code.UPGRADE_ETCD).text();
    String changed = IMAGE.matcher(old).replaceFirst("$1" + Matcher.quoteReplacement(image));
    if (!changed.equals(old)) {
      host.write(OLD, old.getBytes(StandardCharsets.UTF_8), host.modeOf(EtcdEnv.POD));
    }
    restart(changed);
    return Optional.empty();
  }

  @Override
  public Optional<String> hopeless() {
    started.addAll(pod.logFiles());
    started.removeAll(earlier);
    return started.size() < STARTS ? Optional.empty() : Optional.of("it exits after each start");
  }

  @Override
  public void takeBack() {
    restart(new ManagedFile(host, OLD, Code.UPGRADE_ETCD).text());
  }

  /// The API server beside it asks no other member.
  private void restart(String manifest) {
    earlier = Set.copyOf(pod.logFiles());
    started.clear();
    pod.changeWithClientDown(manifest, new StaticPod(host, StaticPod.API_SERVER));
  }

  /// kubeadm has never turned that API on, so what its log has is somebody's own doing.
  @Override
  public void shortenLog() {
    throw failure("etcd's log has v2 API requests, so 3.6 would not start");
  }

  @Override
  public void settle() {}

  @Override
  public String log() {
    return host.must(Script.of("read the log of etcd", "graft/etcd/pod-log.sh"), LIMIT);
  }

  @Override
  public Next look() {
    return Next.on(host.name(), "tail -n 50 " + LOGS);
  }
}
