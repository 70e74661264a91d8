package io.kubegraft.plan.host;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.Tools;
import io.kubegraft.plan.host.Expectations.Donor;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The machine by itself: who we are there, its size, its firewall and swap, its tools.
final class BasicFitness {
  private static final long MIB = 1024;

  /// Kubespray's `minimal_node_memory_mb`.
  private static final long WORKER_MEMORY_KIB = 1024 * MIB;

  /// From this minor version on, kubeadm requires losetup.
  private static final int WITH_LOSETUP = 33;

  private BasicFitness() {}

  static FitnessRow root(HostFacts facts, Expectations expectations) {
    String user = facts.loginUser().isEmpty() ? "the login user" : facts.loginUser();
    return FitnessRow.of(
        "root",
        facts.root(),
        facts.root() ? "root, logged in as " + user : user + ", not root",
        "root, or sudo",
        Code.HOST_ROOT,
        Next.kubegraft("check -b -K " + expectations.host()));
  }

  static FitnessRow systemd(HostFacts facts) {
    return FitnessRow.of(
        "init",
        facts.systemd(),
        facts.systemd() ? "systemd" : "not systemd",
        "systemd",
        Code.HOST_SYSTEM,
        Next.words("kubelet and the container runtime need systemd: install an OS that uses it"));
  }

  /// Kubespray leaves firewalls alone; a node whose siblings have none must have none. Where the
  /// donor has the same one on, whoever runs the cluster means it to be on.
  static List<FitnessRow> firewall(HostFacts facts, Expectations expectations) {
    if (!facts.units().containsKey("firewalld")) {
      return List.of(
          FitnessRow.unknown(
              "firewall",
              "off",
              Next.on(expectations.host(), "systemctl is-active firewalld ufw nftables")));
    }
    if (facts.firewalls().isEmpty()) {
      return List.of(FitnessRow.fit("firewall", "off", "off"));
    }
    List<String> donors = expectations.donor().map(Donor::firewalls).orElse(List.of());
    String donor = expectations.donor().map(Donor::name).orElse("");
    return facts.firewalls().stream()
        .map(unit -> {
          String found = unit + " is enabled";
          if (donors.isEmpty()) {
            return FitnessRow.mendable("firewall", found, "off", new Mend.StopFirewall(unit));
          }
          return FitnessRow.of(
              "firewall",
              donors.contains(unit),
              found,
              String.join(", ", donors) + ", as on " + donor,
              Code.HOST_FIREWALL,
              Next.on(expectations.host(), "systemctl disable --now " + unit)
                  .as("or open the ports that a node needs"));
        })
        .toList();
  }

  /// It trusts only programs of packages, so neither copied ones nor those of containers start.
  /// Kubespray stops it.
  static Optional<FitnessRow> fapolicyd(HostFacts facts, Expectations expectations) {
    return facts.hasFapolicyd() && !expectations.setup().keepsFapolicyd()
        ? Optional.of(FitnessRow.mendable("fapolicyd", "on", "off", new Mend.StopFapolicyd()))
        : Optional.empty();
  }

  static FitnessRow swap(HostFacts facts, Expectations expectations) {
    Optional<Donor> donor = expectations.donor();
    List<String> found = new ArrayList<>();
    if (!facts.swaps().isEmpty()) {
      found.add("on " + String.join(", ", facts.swaps()));
    }
    if (!facts.fstabSwap().isEmpty()) {
      found.add("in /etc/fstab");
    }
    if (donor.filter(Donor::swapTaken).isPresent()) {
      return FitnessRow.fit(
          "swap",
          found.isEmpty() ? "off" : String.join("; ", found),
          "on or off: the kubelet of " + donor.get().name() + " allows it");
    }
    boolean masked = donor.filter(Donor::swapMasked).isPresent();
    String wanted = "off" + (masked ? ", swap.target masked as on " + donor.get().name() : "");
    if (masked && !facts.kept().swapMasked()) {
      found.add("swap.target not masked");
    }
    return found.isEmpty()
        ? FitnessRow.fit("swap", "off", wanted)
        : FitnessRow.mendable(
            "swap",
            String.join("; ", found),
            wanted,
            new Mend.SwapOff(facts.swaps(), facts.fstabSwap()));
  }

  static FitnessRow processors(HostFacts facts, Expectations expectations) {
    int least = expectations.controlPlane() ? expectations.controlPlaneSize().cpus() : 1;
    String wanted = least + " or more";
    if (facts.cpus() == 0) {
      return FitnessRow.unknown("processors", wanted, Next.on(expectations.host(), "nproc"));
    }
    return FitnessRow.of(
        "processors",
        facts.cpus() >= least,
        Integer.toString(facts.cpus()),
        wanted,
        Code.HOST_SIZE,
        Next.words("give the machine " + expectations.host() + " " + least + " CPUs"));
  }

  static FitnessRow memory(HostFacts facts, Expectations expectations) {
    long least =
        expectations.controlPlane()
            ? expectations.controlPlaneSize().memoryMib() * MIB
            : WORKER_MEMORY_KIB;
    String wanted = least / MIB + " MiB or more";
    if (facts.memoryKib() == 0) {
      return FitnessRow.unknown("memory", wanted, Next.on(expectations.host(), "free -m"));
    }
    return FitnessRow.of(
        "memory",
        facts.memoryKib() >= least,
        facts.memoryKib() / MIB + " MiB",
        wanted,
        Code.HOST_SIZE,
        Next.words("give the machine " + expectations.host() + " " + wanted + " of memory"));
  }

  static FitnessRow tools(HostFacts facts, Expectations expectations) {
    OsFamily family = OsFamily.of(facts);
    List<String> tools = wantedTools(expectations);
    List<String> missing =
        tools.stream()
            .filter(facts.missingTools()::contains)
            .filter(tool -> !expectations.packages().contains(family.packageOf(tool)))
            .toList();
    String wanted = String.join(", ", tools);
    if (missing.isEmpty()) {
      return FitnessRow.fit("tools", "all found", wanted);
    }
    String found = "no " + String.join(", ", missing);
    List<String> packages = missing.stream().map(family::packageOf).distinct().sorted().toList();
    return PackageManager.on(facts)
        .map(manager ->
            FitnessRow.mendable(
                "tools",
                found,
                wanted,
                new Mend.InstallTools(
                    missing, manager.command(), packages, manager.install(packages))))
        .orElseGet(() ->
            FitnessRow.unfit(
                "tools",
                found,
                wanted,
                Code.HOST_TOOLS,
                Next.words(
                    "install these commands on "
                        + expectations.host()
                        + " manually: kubegraft supports only the package managers apt-get, dnf, yum and zypper")));
  }

  private static List<String> wantedTools(Expectations expectations) {
    List<String> tools = new ArrayList<>(expectations.node() ? Tools.OF_A_NODE : Tools.TO_COPY);
    if (expectations.node()) {
      expectations
          .cluster()
          .map(cluster -> minor(cluster.kubernetes()))
          .filter(minor -> minor >= WITH_LOSETUP)
          .ifPresent(_ -> tools.add(Tools.LOSETUP));
    }
    if (expectations.etcdCertificates()) {
      tools.addAll(Tools.FOR_CERTIFICATES);
    }
    return tools.stream().sorted().toList();
  }

  /// One that can't be read counts as old.
  private static int minor(String kubernetes) {
    Matcher version = Pattern.compile("v?1\\.(\\d{1,4})\\b.*").matcher(kubernetes);
    return version.matches() ? Integer.parseInt(version.group(1)) : 0;
  }
}
