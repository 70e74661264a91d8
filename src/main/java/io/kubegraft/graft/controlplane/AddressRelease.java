package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.ServedCertificate;
import io.kubegraft.plan.step.RemovalAction.LeaveAddress;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.remote.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/// Has a control plane that leaves give the API's virtual address to another one: keepalived and
/// kube-vip are stopped there for good, and the API must answer at the address without them. If it
/// doesn't, they are started again. haproxy is stopped last, unless it also serves something else.
public final class AddressRelease implements Work {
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
    return host.run(
                """
                # look for keepalived and kube-vip
                for f in /etc/keepalived/keepalived.conf /etc/kubernetes/manifests/keepalived.y*ml \\
                  /etc/kubernetes/manifests/kube-vip.y*ml; do [ ! -e "$f" ] || exit 1; done
                """,
                LIMIT)
            .ok()
        && !servesTheApi()
        && !FrontFiles.hasAny(host, action.addresses())
        // A run that was cut off may have stopped it before anybody else took over.
        && unanswered().isEmpty();
  }

  private Optional<HaproxyConfig> haproxy() {
    return host.read(HaproxyConfig.PATH)
        .map(bytes -> new HaproxyConfig(new String(bytes, StandardCharsets.UTF_8)));
  }

  private boolean servesTheApi() {
    return haproxy().filter(config -> config.isOnlyOfTheApi(action.servers())).isPresent();
  }

  @Override
  public String act(Progress progress) {
    progress.at("stopping keepalived");
    Output stopped =
        host.run(
            Script.of("give the virtual address up", "graft/controlplane/address-stop.sh")
                .arguments(action.addresses()),
            LIMIT);
    try {
      if (!stopped.ok()) {
        throw stopped.failure(host.name());
      }
      new Waiting(MOVE_LIMIT, PAUSE, progress)
          .until(this::unanswered, Code.VIRTUAL_ADDRESS, Next.kubegraft("status").thenApply());
    } catch (RuntimeException e) {
      host.run(Script.of("start keepalived again", "graft/controlplane/address-again.sh"), LIMIT);
      throw e;
    }
    host.must(
        """
        # put keepalived's configuration aside
        f=/etc/keepalived/keepalived.conf
        [ ! -e $f ] || mv $f $f.removed
        """,
        LIMIT);
    if (!servesTheApi()) {
      return "another control plane has the address"
          + (haproxy().isPresent() ? "; haproxy stays, it serves others, too" : "");
    }
    progress.at("stopping haproxy");
    host.must(
        """
        # stop haproxy for good
        systemctl disable --now haproxy.service 2>/dev/null
        rm -f /etc/kubernetes/manifests/haproxy.yaml /etc/kubernetes/manifests/haproxy.yml
        mv /etc/haproxy/haproxy.cfg /etc/haproxy/haproxy.cfg.removed
        """,
        LIMIT);
    return "another control plane has the address";
  }

  private Optional<String> unanswered() {
    ListenAddress address = ListenAddress.of(action.endpoint());
    try (Host.Tunnel tunnel = host.tunnel(address.host(), address.port());
        ServedCertificate _ = ServedCertificate.at(tunnel.localPort(), HANDSHAKE)) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "no other control plane answers at " + action.endpoint() + ": " + PlainWords.of(e));
    }
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.VIRTUAL_ADDRESS,
          host.name() + ": it still takes part in the API's virtual address",
          Next.on(host.name(), "systemctl status keepalived haproxy").thenApply());
    }
  }
}
