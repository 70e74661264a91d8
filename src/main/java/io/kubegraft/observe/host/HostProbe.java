package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.host.Tools;
import io.kubegraft.cluster.value.DataFolder;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds out what a host is like: one script, one round trip, nothing changed there.
///
/// The clock's skew is known to lie between two bounds: the host's clock when the script began
/// minus ours before we asked, and the host's clock when it ended minus ours after the answer came.
/// The middle is the answer, half the distance its error. Where the first call had to open the
/// connection that distance is wide; then, and only then, the clock alone is asked once more.
public final class HostProbe {
  /// Asked about on every host, because whether one of them filters packets is a fact of its own.
  static final List<String> FIREWALL_UNITS =
      List.of("firewalld", "ufw", "nftables", "iptables", "ip6tables");

  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final long SHARP_ENOUGH_MILLIS = 500;
  static final String SCRIPT = script();
  private static final String CLOCK_SCRIPT =
      """
      # read the clock
      now=$(date +%s.%N 2>/dev/null)
      case $now in '' | *[!0-9.]* | *. | .*) now=$(date +%s) ;; esac
      printf 'start %s\\nfinish %s\\nend\\n' "$now" "$now"
      """;

  private final InstantSource clock;

  public HostProbe() {
    this(InstantSource.system());
  }

  HostProbe(InstantSource clock) {
    this.clock = clock;
  }

  /// @throws RemoteException as {@link Host#run}, and of kind COMMAND if the answer isn't whole
  public HostFacts look(Host host, Ask ask) {
    long asked = clock.millis();
    Output output = host.run(ask.asShell() + SCRIPT, DEADLINE);
    long answered = clock.millis();
    ProbeAnswer answer = whole(host, output);
    Skew skew = answer.skew(asked, answered);
    if (skew.errorMillis() > SHARP_ENOUGH_MILLIS + answer.clockStepMillis() / 2) {
      skew = Skew.sharper(skew, clockAgain(host));
    }
    return answer.facts(ask, skew);
  }

  /// Of all facts only what comes of connections to these endpoints.
  public static Map<String, Reach> reaches(Host host, List<String> endpoints) {
    Ask ask = new Ask(List.of(), List.of(), List.of(), List.of(), endpoints, List.of());
    return whole(host, host.run(ask.asShell() + "only_reach=yes\n" + SCRIPT, DEADLINE))
        .facts(ask, new Skew(0, 0))
        .reaches();
  }

  private Skew clockAgain(Host host) {
    long asked = clock.millis();
    Output output = host.run(CLOCK_SCRIPT, DEADLINE);
    return whole(host, output).skew(asked, clock.millis());
  }

  private static ProbeAnswer whole(Host host, Output output) {
    ProbeAnswer answer = ProbeAnswer.of(output.stdout());
    if (!output.ok() || !answer.whole()) {
      throw new RemoteException(
          host.name(),
          RemoteException.Kind.COMMAND,
          host.name()
              + ": the script that inspects the host did not finish (exit status "
              + output.exit()
              + ", "
              + output.stdout().lines().count()
              + " lines received)"
              + (output.tail().isEmpty() ? "" : ":\n" + output.tail()),
          Next.on(host.name(), "date; uname -a; df -k /")
              .as("must respond")
              .then(Next.kubegraft("check " + host.name())));
    }
    return answer;
  }

  private static String script() {
    return Script.of("check the host", "observe/host/packages.sh", "observe/host/probe.sh").text();
  }

  /// The host's clock minus ours.
  record Skew(long millis, long errorMillis) {
    static Skew sharper(Skew one, Skew other) {
      return one.errorMillis <= other.errorMillis ? one : other;
    }
  }

  /// What to look at besides what is always looked at.
  ///
  /// @param paths whose file systems' free space matters
  /// @param sysctls kernel settings, as `net.ipv4.ip_forward`
  /// @param modules kernel modules
  /// @param units systemd units; `.service` may be left out
  /// @param endpoints `host:port`, to which that host shall try a TCP connect
  /// @param tools commands
  /// @param files whose being there matters
  /// @param packages by the package manager's names
  public record Ask(
      List<String> paths,
      List<String> sysctls,
      List<String> modules,
      List<String> units,
      List<String> endpoints,
      List<String> tools,
      List<String> files,
      List<String> packages) {
    /// What a name may consist of. All of it is harmless in a shell's word.
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9/_.:@\\[\\]%+-]+");

    public Ask {
      paths = words(paths);
      sysctls = words(sysctls);
      modules = words(modules);
      units = words(units);
      endpoints = words(endpoints);
      tools = words(tools);
      files = words(files);
      packages = words(packages);
    }

    public Ask(
        List<String> paths,
        List<String> sysctls,
        List<String> modules,
        List<String> units,
        List<String> endpoints,
        List<String> tools) {
      this(paths, sysctls, modules, units, endpoints, tools, List.of(), List.of());
    }

    private static List<String> words(List<String> words) {
      for (String word : words) {
        if (!WORD.matcher(word).matches()) {
          throw new IllegalArgumentException("a host can't be queried about `" + word + "`");
        }
      }
      return List.copyOf(words);
    }

    /// What a Kubernetes host needs, whatever its role.
    public static Ask standard() {
      return new Ask(
          List.of(
              DataFolder.PODS, DataFolder.IMAGES, DataFolder.ETCD, "/usr/local/bin", "/opt/bin"),
          List.of(
              "net.ipv4.ip_forward",
              "net.ipv6.conf.all.forwarding",
              "net.bridge.bridge-nf-call-iptables",
              "net.bridge.bridge-nf-call-ip6tables",
              "net.bridge.bridge-nf-call-arptables",
              "net.ipv4.ip_local_reserved_ports",
              "vm.overcommit_memory",
              "vm.panic_on_oom",
              "kernel.panic",
              "kernel.panic_on_oops",
              "kernel.keys.root_maxkeys",
              "kernel.keys.root_maxbytes",
              "fs.inotify.max_user_instances",
              "fs.may_detach_mounts"),
          List.of(
              "overlay",
              "br_netfilter",
              "ip_vs",
              "ip_vs_rr",
              "ip_vs_wrr",
              "ip_vs_sh",
              "ip_vs_wlc",
              "ip_vs_lc",
              "nf_conntrack"),
          List.of(
              "containerd", "crio", "docker", "cri-docker", "kubelet", "etcd", HostFacts.FAPOLICYD),
          List.of(),
          Tools.all(),
          List.of(
              DataFolder.PODS,
              DataFolder.IMAGES,
              DataFolder.ETCD,
              HostFacts.EVENTS_ETCD,
              "/etc/resolv.conf",
              "/run/systemd/resolve/resolv.conf",
              "/root/.kube/config",
              "/usr/bin/crun",
              "/usr/bin/nvidia-container-runtime",
              "/usr/lib/cni/loopback",
              "/usr/libexec/cni/loopback",
              "/lib64/ld-linux-x86-64.so.2",
              "/lib/ld-linux-aarch64.so.1",
              "/lib/ld-musl-x86_64.so.1",
              "/lib/ld-musl-aarch64.so.1"),
          Tools.PACKAGES);
    }

    public Ask reaching(List<String> endpoints) {
      return new Ask(paths, sysctls, modules, units, endpoints, tools, files, packages);
    }

    /// And whether these are there, too.
    public Ask having(Collection<String> more) {
      return new Ask(paths, sysctls, modules, units, endpoints, tools, both(files, more), packages);
    }

    /// And how much room is in these folders.
    public Ask roomIn(Collection<String> more) {
      return new Ask(both(paths, more), sysctls, modules, units, endpoints, tools, files, packages);
    }

    /// And these kernel settings.
    public Ask withSysctls(Collection<String> more) {
      return new Ask(paths, both(sysctls, more), modules, units, endpoints, tools, files, packages);
    }

    /// And whether these packages are installed.
    public Ask withPackages(Collection<String> more) {
      return new Ask(paths, sysctls, modules, units, endpoints, tools, files, both(packages, more));
    }

    private static List<String> both(List<String> some, Collection<String> more) {
      return Stream.concat(some.stream(), more.stream()).distinct().toList();
    }

    /// Whether an answer to this question tells all that another one asks of files and folders.
    public boolean covers(Ask other) {
      return paths.containsAll(other.paths) && files.containsAll(other.files);
    }

    /// The units in the order in which the script asks for them, as they were named.
    List<String> allUnits() {
      return both(units, FIREWALL_UNITS);
    }

    private String asShell() {
      return "# check the host\n"
          + words("ask_paths", paths.stream())
          + words("ask_sysctls", sysctls.stream())
          + words("ask_modules", modules.stream().map(name -> name.replace('-', '_')))
          + words("ask_units", allUnits().stream().map(Ask::unitName))
          + words("ask_endpoints", endpoints.stream())
          + words("ask_tools", tools.stream())
          + words("ask_files", files.stream())
          + words("ask_packages", packages.stream());
    }

    private static String words(String variable, Stream<String> words) {
      return variable + "='" + String.join(" ", words.toList()) + "'\n";
    }

    private static String unitName(String unit) {
      return unit.matches(".*\\.(service|socket|timer|mount|swap|target|path|slice)")
          ? unit
          : unit + ".service";
    }
  }
}
