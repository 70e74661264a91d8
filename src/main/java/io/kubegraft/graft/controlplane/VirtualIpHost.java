package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.VirtualIpRole;
import io.kubegraft.cluster.controlplane.VirtualIpRole.Manager;
import io.kubegraft.observe.front.FrontProbe;
import io.kubegraft.observe.front.HostAddress;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The functions of `virtual-ip.sh`, on one control plane.
///
/// @param addresses of the control plane endpoint
public record VirtualIpHost(Host host, List<String> addresses) {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private static final Pattern HOLDS_BACK =
      Pattern.compile("(?m)^\\s*(nopreempt|track_(script|process|file))\\b");

  public VirtualIpRole role() {
    List<String> facts = run("inspect").lines().toList();
    boolean holds = holds();
    if (facts.stream().anyMatch(fact -> fact.startsWith("keepalived"))) {
      Optional<KeepalivedConfig> config =
          FrontProbe.of(host).keepalived().filter(it -> it.has(addresses));
      if (config.isPresent()) {
        return new VirtualIpRole(
            facts.contains("keepalived-pod") ? Manager.KEEPALIVED_POD : Manager.KEEPALIVED,
            !facts.contains("keepalived-paused"),
            holds,
            config.get().hasOtherThan(addresses),
            config.get().texts().values().stream()
                .noneMatch(text -> HOLDS_BACK.matcher(text).find()));
      }
    }
    boolean running = facts.contains("kube-vip-running");
    Manager kubeVip =
        facts.contains("kube-vip-routed") ? Manager.ROUTED_KUBE_VIP : Manager.KUBE_VIP;
    return new VirtualIpRole(
        running || facts.contains("kube-vip-manifest") ? kubeVip : Manager.NONE,
        running,
        holds,
        facts.contains("kube-vip-services"),
        false);
  }

  boolean holds() {
    return HostAddress.of(host).stream()
        .anyMatch(own -> HostAddress.isAmong(own.address(), addresses));
  }

  /// @param call a function and its arguments; `"$@"` are the addresses
  String run(String call) {
    return host.must(
        Script.of("manage the virtual IP", "graft/controlplane/virtual-ip.sh")
            .arguments(addresses)
            .then(call),
        LIMIT);
  }
}
