package io.kubegraft.plan.host;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What the hosts of a new cluster are compared with, since they have no donor.
public final class NodeBaseline {
  private NodeBaseline() {}

  /// The kernel modules that a node loads at boot.
  public static Set<String> modules(boolean ipvs) {
    return ipvs
        ? Set.of(
            "overlay", "br_netfilter", "nf_conntrack", "ip_vs", "ip_vs_rr", "ip_vs_wrr", "ip_vs_sh")
        : Set.of("overlay", "br_netfilter");
  }

  /// @param reference the host whose OS family, cgroup version and firewall it must share
  /// @param sysctls in addition to Kubespray's
  public static Expectations.Donor of(
      String architecture,
      HostFacts reference,
      Set<String> modules,
      Map<String, String> sysctls,
      Set<Integer> ports) {
    Map<String, String> settings = Kernel.ofKubespray();
    // On an IPv4 cluster this would only make the host ignore router advertisements.
    settings.remove("net.ipv6.conf.all.forwarding");
    settings.putAll(sysctls);
    return new Expectations.Donor(
        "every node",
        architecture,
        OsFamily.osLike(reference),
        reference.osName(),
        "",
        "Permissive",
        reference.cgroupVersion(),
        settings,
        modules,
        ports,
        reference.firewalls(),
        Map.of(
            "/etc/sysctl.d/99-sysctl.conf",
            settings,
            Mend.LoadModule.OWN_FILE,
            modules.stream().collect(Collectors.toMap(name -> name, _ -> ""))),
        true,
        false,
        "/usr/local/bin",
        List.of(),
        "",
        List.of(),
        Storage.USUAL,
        Expectations.Size.OF_CONTROL_PLANE);
  }

  /// kube-proxy's own requirement for its nftables mode.
  public static FitnessRow nftables(HostFacts facts) {
    List<Integer> version = Kernel.numbers(facts.kernel());
    return FitnessRow.of(
        "kernel",
        !version.isEmpty() && Kernel.compare(version, List.of(5, 13, 0)) >= 0,
        facts.kernel(),
        "5.13 or newer for kube_proxy_mode nftables",
        Code.HOST_KERNEL,
        Next.none());
  }

  /// A host that is a container can't load a module.
  public static FitnessRow ipvsInContainer(HostFacts facts) {
    boolean loaded = facts.modules().getOrDefault("ip_vs", false);
    return FitnessRow.of(
        "module ip_vs",
        loaded,
        loaded ? "loaded" : "not loaded",
        "loaded by the machine that runs this container",
        Code.HOST_KERNEL,
        Next.none());
  }
}
