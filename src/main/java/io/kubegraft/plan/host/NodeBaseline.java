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
  /// The features of x86-64-v2, as /proc/cpuinfo names them.
  private static final List<String> X86_64_V2 =
      List.of("cx16", "lahf_lm", "popcnt", "pni", "ssse3", "sse4_1", "sse4_2");

  private NodeBaseline() {}

  /// The kernel modules that a node loads at boot. kube-proxy needs nf_conntrack in every mode.
  public static Set<String> modules(boolean ipvs) {
    return ipvs
        ? Set.of(
            "overlay", "br_netfilter", "nf_conntrack", "ip_vs", "ip_vs_rr", "ip_vs_wrr", "ip_vs_sh")
        : Set.of("overlay", "br_netfilter", "nf_conntrack");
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

  /// Calico's amd64 images are built for x86-64-v2, which QEMU's generic CPU models lack.
  public static FitnessRow calicoCpu(List<String> cpuFlags, String host) {
    String wanted = "x86-64-v2 for Calico";
    if (cpuFlags.isEmpty()) {
      return FitnessRow.unknown("CPU", wanted, Next.on(host, "grep -m 1 flags /proc/cpuinfo"));
    }
    List<String> missing = X86_64_V2.stream().filter(flag -> !cpuFlags.contains(flag)).toList();
    return FitnessRow.of(
        "CPU",
        missing.isEmpty(),
        missing.isEmpty() ? "x86-64-v2" : "no " + String.join(", ", missing),
        wanted,
        Code.HOST_SYSTEM,
        Next.words("set the virtual machine's CPU type to host, and power it off and on")
            .then(
                Next.edit("the inventory", "kube_network_plugin: flannel")
                    .as("alternatively; Flannel runs on this CPU")));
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
