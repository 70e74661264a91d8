package io.kubegraft.plan.host;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.Reach;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The facts of a host that is fit in every way, for a test to spoil in one.
public final class Sample {
  public static final String CA =
      "97599d0b3fac94b842f15e689129ca7b1d91e16fed1fdd185d7cb40ac3cbbc55";

  public String hostname = "k8s-node6";
  public String machineId = "66666666c4c5404aaa1f6d2a48adfda4";
  public String productUuid = "66666666-0042-3510-8053-b4c04f4e4d32";
  public String architecture = "amd64";
  public String osId = "debian";
  public List<String> osIdLike = List.of();
  public String osVersion = "12";
  public String kernel = "6.1.0-28-amd64";
  public Set<String> addresses = new HashSet<>(Set.of("10.200.70.16", "fe80::5054:ff:fe12:3456"));
  public HostFacts.Network network = HostFacts.Network.NONE;
  public int cpus = 2;
  public long memoryKib = 2 * 1024 * 1024;
  public Map<String, Long> freeKib = new HashMap<>();
  public Map<String, String> mounts = new HashMap<>();
  public List<String> swaps = new ArrayList<>();
  public List<String> fstabSwap = new ArrayList<>();
  public Map<String, String> sysctls = new HashMap<>(Kernel.ofKubespray());
  public Map<String, Boolean> modules =
      new HashMap<>(Map.of("overlay", true, "br_netfilter", true));
  public List<String> firewalls = new ArrayList<>();
  public long skewMillis = 0;
  public long skewErrorMillis = 10;
  public Optional<Boolean> clockSynced = Optional.of(true);
  public Set<Integer> listening = new HashSet<>(Set.of(22));
  public boolean systemd = true;
  public Map<String, String> units = new HashMap<>(Map.of("firewalld", "not-found"));
  public int cgroupVersion = 2;
  public Set<String> cgroupControllers =
      new HashSet<>(Set.of("cpu", "cpuset", "io", "memory", "pids"));
  public String selinux = "Disabled";
  public boolean root = true;
  String loginUser = "operator";
  public Optional<String> kubeletCa = Optional.empty();
  public Optional<String> kubeletServer = Optional.empty();
  public Optional<String> otherCa = Optional.empty();
  public List<String> manifests = new ArrayList<>();
  public boolean etcdData = false;
  public boolean pods = false;
  public List<String> cniConfigs = new ArrayList<>();
  public List<String> files = new ArrayList<>();
  public Map<String, Reach> reaches = new HashMap<>(Map.of("10.200.70.11:6443", Reach.OPEN));
  public Set<String> missingTools = new HashSet<>();
  public Set<String> packages = new HashSet<>();
  public boolean repository = true;
  public String libc = "glibc 2.36";
  public String iptables = "nf_tables";
  public Set<String> legacyTables = Set.of();
  public Set<String> noModules = new HashSet<>();
  public Map<String, Map<String, String>> boot = new HashMap<>();

  /// As Debian 12 has them; Debian 13 has the first no more.
  public Map<String, String> links =
      new HashMap<>(
          Map.of(
              "/etc/sysctl.d/99-sysctl.conf",
              "/etc/sysctl.conf",
              "/etc/modules-load.d/modules.conf",
              "/etc/modules"));

  public boolean swapMasked = false;
  public String selinuxAtBoot = "";
  public HostFacts.Resolver resolver = new HostFacts.Resolver(false, "");
  public Map<String, Boolean> kept = new HashMap<>();

  private Sample() {
    for (String path :
        List.of(
            "/var/lib/kubelet",
            "/var/lib/containerd",
            "/var/lib/etcd",
            "/usr/local/bin",
            "/opt/bin")) {
      freeKib.put(path, 20L * 1024 * 1024);
    }
  }

  public static HostFacts facts(Consumer<Sample> spoil) {
    Sample sample = new Sample();
    spoil.accept(sample);
    return sample.build();
  }

  private HostFacts build() {
    return new HostFacts(
        hostname,
        machineId,
        productUuid,
        architecture,
        osId,
        osIdLike,
        osVersion,
        osId + " " + osVersion,
        kernel,
        addresses,
        network,
        cpus,
        memoryKib,
        freeKib,
        mounts,
        swaps,
        fstabSwap,
        sysctls,
        modules,
        firewalls,
        1_795_409_922_208L,
        skewMillis,
        skewErrorMillis,
        clockSynced,
        listening,
        systemd,
        units,
        cgroupVersion,
        cgroupControllers,
        selinux,
        root,
        loginUser,
        new HostFacts.Leftovers(
            kubeletCa, kubeletServer, otherCa, manifests, etcdData, cniConfigs, files, pods),
        reaches,
        missingTools,
        new HostFacts.Packages(packages, repository),
        new HostFacts.Release(libc, iptables, legacyTables, noModules),
        new HostFacts.Kept(boot, links, swapMasked, selinuxAtBoot, resolver, kept));
  }
}
