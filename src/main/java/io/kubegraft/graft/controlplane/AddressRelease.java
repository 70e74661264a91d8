package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.ServedCertificate;
import io.kubegraft.observe.front.FrontProbe;
import io.kubegraft.observe.front.HaproxyConfig;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.plan.step.RemovalAction.LeaveAddress;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.remote.Script;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Has a control plane that leaves give the API's virtual address to another one: keepalived and
/// kube-vip are stopped there for good, and the API must answer at the address without them. If it
/// doesn't, they are started again. haproxy is stopped last. A program that also serves something
/// else goes on: keepalived without the API's instance.
///
/// kube-vip of a DaemonSet keeps the address as long as any API server answers it. The kubelet is
/// stopped before it, or it would be started again and could win the next election.
public final class AddressRelease implements Work {
  private static final String RELEASED = "another control plane has the address";
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration MOVE_LIMIT = Duration.ofSeconds(30);
  private static final Duration HANDSHAKE = Duration.ofSeconds(3);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Host host;
  private final LeaveAddress action;

  public AddressRelease(Host host, LeaveAddress action) {
    this.host = host;
    this.action = action;
  }

  @Override
  public boolean check() {
    return keepalived().isEmpty()
        && !(action.parts().contains(ApiFront.KUBE_VIP)
            && host.run("# look for kube-vip\nls /etc/kubernetes/manifests/kube-vip.y*ml", LIMIT)
                .ok())
        && !(hasDaemonSet() && podMayRun())
        && loadsDue().isEmpty()
        && !servesTheApi()
        && !hasAddress()
        // A run that was cut off may have stopped it before anybody else took over.
        && unanswered().isEmpty();
  }

  private boolean hasDaemonSet() {
    return action.parts().contains(ApiFront.KUBE_VIP_SET);
  }

  private boolean podMayRun() {
    return !host.must(
            Script.of("find kube-vip's pod", "graft/controlplane/kube-vip-pod.sh")
                .then("unit_process kubelet; kube_vip_pod"),
            LIMIT)
        .isBlank();
  }

  /// Its files, if they have the API's instance, or are not understood.
  private Optional<KeepalivedConfig> keepalived() {
    return anyKeepalived()
        .filter(it -> it.has(action.addresses()) || !it.unclear(action.addresses()).isEmpty());
  }

  private Optional<KeepalivedConfig> anyKeepalived() {
    return action.parts().contains(ApiFront.KEEPALIVED)
        ? FrontProbe.of(host).keepalived()
        : Optional.empty();
  }

  /// Its files, if a run was cut off between taking the API's instance out and the reload.
  private Optional<KeepalivedConfig> loadsDue() {
    return anyKeepalived()
        .filter(config ->
            config.texts().keySet().stream()
                .anyMatch(path -> FrontChange.file(host, path).isLoadDue()));
  }

  private Optional<HaproxyConfig> haproxy() {
    return FrontProbe.of(host).haproxy();
  }

  private boolean servesTheApi() {
    return haproxy().filter(config -> config.isOnlyOfTheApi(action.servers())).isPresent();
  }

  /// On any interface: also on lo it keeps this host from reaching the others at the address.
  private boolean hasAddress() {
    return !host.must(
            Script.of("find the virtual IP")
                .arguments(action.addresses())
                .then("for a; do ip -o addr show to \"$a\"; done"),
            LIMIT)
        .isBlank();
  }

  @Override
  public String act(Progress progress) {
    Optional<KeepalivedConfig> config = keepalived().or(this::loadsDue);
    config.ifPresent(it ->
        FrontChange.demandUnderstood(
            host,
            it.unclear(action.addresses()).stream()
                .filter(unclear -> !(unclear.mayStop() && it.has(action.addresses())))
                .toList()));
    Optional<KeepalivedConfig> goesOn =
        config.filter(
            it -> it.hasOtherThan(action.addresses()) && Processes.runs(host, ApiFront.KEEPALIVED));
    boolean stops = config.isPresent() && goesOn.isEmpty();
    String parts =
        action.parts().stream()
            .filter(
                part -> part.equals(ApiFront.KEEPALIVED) ? stops : !part.equals(ApiFront.HAPROXY))
            .collect(Collectors.joining(" "));
    RunningKeepalived running = new RunningKeepalived(host);
    progress.at("releasing the virtual IP");
    goesOn.ifPresent(it ->
        running.change(
            it, it.without(action.addresses()), () -> progress.at("reloading keepalived")));
    try {
      if (hasDaemonSet()) {
        Processes.endKubelet(host);
      }
      host.must(
          Script.of("give the virtual address up", "graft/controlplane/address-stop.sh")
              .with("parts", parts)
              .arguments(action.addresses()),
          LIMIT);
      new Waiting(MOVE_LIMIT, PAUSE, progress)
          .until(this::unanswered, Code.VIRTUAL_ADDRESS, Next.kubegraft("status").thenApply());
    } catch (RuntimeException e) {
      host.run(
          Script.of("reclaim the virtual IP", "graft/controlplane/address-again.sh")
              .with("parts", parts),
          LIMIT);
      goesOn.ifPresent(it -> running.change(it.without(action.addresses()), it, () -> {}));
      throw e;
    }
    if (stops) {
      host.must(
          """
          # put keepalived's configuration aside
          f=/etc/keepalived/keepalived.conf
          mv $f $f.removed && rm -f $f.kubegraft-loaded
          """,
          LIMIT);
    }
    List<String> kept = new ArrayList<>();
    goesOn.ifPresent(_ -> kept.add("keepalived keeps running for its other addresses"));
    if (!servesTheApi()) {
      haproxy().ifPresent(_ -> kept.add("haproxy keeps running for its other backends"));
      return Step.withNotes(RELEASED, kept);
    }
    progress.at("stopping haproxy");
    host.must(
        """
        # stop haproxy for good
        systemctl disable --now haproxy.service 2>/dev/null
        rm -f /etc/kubernetes/manifests/haproxy.yaml /etc/kubernetes/manifests/haproxy.yml
        f=/etc/haproxy/haproxy.cfg
        [ ! -e $f ] || mv $f $f.removed
        """,
        LIMIT);
    return Step.withNotes(RELEASED, kept);
  }

  private Optional<String> unanswered() {
    ListenAddress address = ListenAddress.of(action.endpoint());
    try (Host.Tunnel tunnel = host.tunnel(address.host(), address.port());
        ServedCertificate _ = ServedCertificate.at(tunnel.localPort(), HANDSHAKE)) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "no other control plane responds at " + action.endpoint() + ": " + PlainWords.of(e));
    }
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.VIRTUAL_ADDRESS,
          host.name() + ": it can still hold the API's virtual IP",
          Next.on(host.name(), "systemctl status keepalived haproxy; pgrep -a kube-vip")
              .thenApply());
    }
  }
}
