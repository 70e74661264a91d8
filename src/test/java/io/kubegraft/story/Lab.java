package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/// The lab (lab/README.md), as the stories see it. There is one on a machine, so there is one here.
final class Lab {
  static final List<String> HOSTS =
      List.of("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node4", "k8s-node5", "k8s-node6");
  static final String CONTROL_PLANE = "k8s-node1";

  /// The era that stories take from distribution builds, as the demo does.
  static final String PREBUILT = "1.34";

  /// Names the directory with the add-ons that the lab can't build.
  static final String ADDONS = "KUBEGRAFT_LAB_ADDONS";

  private static final int NO_SUCH_SNAPSHOT = 2;
  private static final int ADDON_ABSENT = 2;
  private static final String PROGRAM = "lab/lab";

  /// A cluster or a release is built when it is first needed.
  private static final Duration BUILD = Duration.ofMinutes(60);

  /// Blank hosts that a story has worked on since they were reset.
  private final Set<String> used = new HashSet<>();

  private final Set<String> off = new HashSet<>();
  private final Set<Path> states = new HashSet<>();
  private final boolean wasUp =
      LocalProgram.run(List.of(PROGRAM, "status")).out().contains("k8s-node1 10.");

  /// The options of `lab up`; empty until a story has used the lab.
  private Optional<List<String>> started = Optional.empty();

  /// Whether the story that runs changes more than blank hosts.
  private boolean changed;

  /// Whether an earlier story has. The lab is reset when it is used next, not before: so the logs
  /// of a failure are still there, and no reset is wasted on a story that needs another cluster.
  private boolean stale = true;

  /// Where the add-ons of the current story came from; empty if it has none.
  private String addonOrigin = "";

  /// Why this machine can host no lab; empty if it can.
  static String reasonsAgainst() {
    LocalProgram.Ended doctor = LocalProgram.run(List.of(PROGRAM, "doctor"));
    return doctor.exit() == 0 ? "" : doctor.said().strip();
  }

  /// Ended, unless somebody had it up before: then it stays as the last story has left it.
  void leave() {
    if (!wasUp) {
      stop();
    }
  }

  /// Stops the lab until a story uses it again.
  void stop() {
    LocalProgram.run(List.of(PROGRAM, "down")).mustBeOk();
    stale = true;
  }

  /// kubegraft's state folders in the story that runs.
  Set<Path> states() {
    return states;
  }

  void endStory(boolean failed) {
    stale |= changed || failed;
    changed = false;
    states.clear();
  }

  /// For a story that begins with blank hosts, and changes the others, too.
  void resetAfterwards() {
    changed = true;
  }

  /// The lab's program, once the lab is as a story expects it.
  private String program() {
    if (stale) {
      boot(List.of()).mustBeOk();
    }
    return PROGRAM;
  }

  /// Blank hosts for a story: reset if an earlier one worked on them, and no nodes of the cluster.
  void blank(String... hosts) {
    String program = program();
    for (String host : List.copyOf(used)) {
      kubectl("delete", "node", host, "--ignore-not-found");
      LocalProgram.run(List.of(program, "reset", host)).mustBeOk();
      off.remove(host);
      used.remove(host);
    }
    used.addAll(List.of(hosts));
  }

  /// One more host for the story, blank, and of another kind than the lab's plain ones.
  void flavour(String host, String flavour) {
    used.add(host);
    LocalProgram.start(List.of(program(), "reset", host, "--as", flavour), Map.of())
        .await(BUILD)
        .mustBeOk();
  }

  /// Another machine in the place of one that is lost: blank, and on.
  void replace(String host) {
    LocalProgram.run(List.of(program(), "reset", host)).mustBeOk();
    off.remove(host);
  }

  /// Another Kubernetes, for an upgrade; the first time it is built.
  void release(String minor, Path folder) {
    LocalProgram.start(
            List.of(PROGRAM, "release", minor, folder.toString()), source(isPrebuilt(minor)))
        .await(BUILD)
        .mustBeOk();
  }

  /// Fills a directory for `create`.
  ///
  /// @return the options that use it
  List<String> artifacts(String minor, Path directory, String... more) {
    LocalProgram.start(
            List.of(
                Kubegraft.words(List.of(PROGRAM, "artifacts", minor, directory.toString()), more)),
            source(isPrebuilt(minor)))
        .await(BUILD)
        .mustBeOk();
    return List.of("--artifacts=" + directory, "-e", "@" + directory.resolve("lab.yml"));
  }

  static Optional<String> addonDirectory() {
    return Optional.ofNullable(System.getenv(ADDONS)).filter(path -> !path.isEmpty());
  }

  /// Adds add-ons to a directory for `create`. It boots no host, so call it first.
  void importAddons(Path directory, String... addons) {
    addonOrigin = runImport(directory, addons).mustBeOk().strip();
  }

  /// The same for an optional add-on. One that is present must be intact.
  boolean importAddonIfPresent(Path directory, String addon) {
    addonOrigin = "without " + addon;
    if (addonDirectory().isEmpty()) {
      return false;
    }
    LocalProgram.Ended imported = runImport(directory, addon);
    if (imported.exit() == ADDON_ABSENT) {
      return false;
    }
    addonOrigin = imported.mustBeOk().strip();
    return true;
  }

  private static LocalProgram.Ended runImport(Path directory, String... addons) {
    List<String> command =
        List.of(PROGRAM, "import", addonDirectory().orElseThrow(), directory.toString());
    return LocalProgram.run(List.of(Kubegraft.words(command, addons)));
  }

  /// Returns it once, for the story's record.
  String takeAddonOrigin() {
    String origin = addonOrigin;
    addonOrigin = "";
    return origin;
  }

  void withoutCluster(String minor) {
    begin("--made-by", "nobody", "--kubernetes", minor);
  }

  /// Six blank hosts.
  void withoutCluster() {
    begin("--made-by", "nobody");
  }

  /// Those of a folder of lab/programs; the first time they are built.
  void programs(String group, Path folder) {
    LocalProgram.start(List.of(PROGRAM, "programs", group, folder.toString()), source(false))
        .await(BUILD)
        .mustBeOk();
  }

  /// A program of this machine, as a new file on a host.
  void install(Path file, String host, String path) {
    String copy = "\"$0\" sh \"$1\" install /dev/stdin \"$2\" <\"$3\"";
    LocalProgram.run(List.of("bash", "-c", copy, program(), host, path, file.toString()))
        .mustBeOk();
  }

  /// Runs the advised commands that have these words, as they are shown.
  void follow(LocalProgram.Ended ended, String... commands) {
    for (String command : commands) {
      List<String> lines = ended.said().lines().filter(line -> line.contains(command)).toList();
      assertThat(lines).as("%s in %s", command, ended).isNotEmpty();
      String line = lines.getFirst();
      in(Map.of(), List.of("bash", "-c", line.substring(line.indexOf("ssh ")))).await().mustBeOk();
    }
  }

  /// Runs an advised command on the operator's machine.
  String shell(String command) {
    return in(Map.of(), List.of("sh", "-c", command)).await().mustBeOk();
  }

  void create(String manifest) {
    must(CONTROL_PLANE, "kubectl create -f - <<'END'\n" + manifest + "END\n");
  }

  /// Every node can run the lab's workloads.
  void spreadImages() {
    LocalProgram.run(List.of(program(), "images")).mustBeOk();
  }

  /// The whole cluster as it was at the start: for stories that change its control planes or etcd.
  void anew() {
    begin();
  }

  /// The whole cluster as at the start, with kubegraft on a slow link of its own to it.
  void far() {
    begin("--far");
  }

  /// Another starting cluster, as somebody makes one by hand: `kubeadm init`, and packages.
  void ofKubeadm() {
    begin("--made-by", "kubeadm");
  }

  /// The same with etcd 3.5, which the next upgrade replaces.
  void ofKubeadmWithOldEtcd() {
    begin("--made-by", "kubeadm", "--etcd", "3.5");
  }

  /// The same behind a virtual address of its control planes.
  void behindKeepalived() {
    begin("--made-by", "kubeadm-keepalived");
  }

  /// Another starting cluster, of an older Kubernetes.
  void ofEra(String minor, boolean byKubeadm) {
    begin("--kubernetes", minor, "--made-by", byKubeadm ? "kubeadm" : "kubespray");
  }

  /// Another starting cluster, at a site. It has etcd 3.5, so an upgrade to 1.36 replaces
  /// everything.
  void site() {
    begin("--site", "--etcd", "3.5");
  }

  /// Every request that the site's proxy got since the lab was started.
  String proxyLog() {
    return LocalProgram.run(
            List.of("bash", "-c", ". lab/lib/common.sh; cat \"$RUN/site/proxy.log\""))
        .mustBeOk();
  }

  private void begin(String... options) {
    boot(List.of(options)).mustBeOk();
    changed = true;
  }

  /// The default cluster after `prepare`, which runs only if there is no such snapshot yet.
  void fromSnapshot(String name, Runnable prepare) {
    List<String> options = List.of("--snapshot", name);
    LocalProgram.Ended booted = boot(options);
    if (booted.exit() == NO_SUCH_SNAPSHOT) {
      anew();
      prepare.run();
      LocalProgram.run(List.of(PROGRAM, "save", name)).mustBeOk();
      booted = boot(options);
    }
    booted.mustBeOk();
    changed = true;
  }

  private LocalProgram.Ended boot(List<String> options) {
    stop();
    List<String> up = new ArrayList<>(List.of(PROGRAM, "up"));
    up.addAll(options);
    LocalProgram.Ended ended =
        LocalProgram.start(up, source(options.stream().anyMatch(Lab::isPrebuilt))).await(BUILD);
    started = Optional.of(options);
    stale = ended.exit() != 0;
    used.clear();
    off.clear();
    return ended;
  }

  /// Whether the era uses a distribution's binaries, as far as there are any.
  private static boolean isPrebuilt(String era) {
    return era.equals(PREBUILT) || era.matches("1\\.(2[6-9]|30)");
  }

  /// Neither source contacts the official release sites.
  private static Map<String, String> source(boolean prebuilt) {
    return Map.of("KUBEGRAFT_LAB_SOURCE", prebuilt ? "distribution" : "compile");
  }

  boolean isOfKubeadm() {
    return started.orElse(List.of()).stream().anyMatch(option -> option.startsWith("kubeadm"));
  }

  /// On a host, as root, past its sshd.
  LocalProgram.Ended sh(String host, String script) {
    return LocalProgram.run(List.of(program(), "sh", host, "sh", "-c", script));
  }

  /// The same, and it must end well.
  String must(String host, String script) {
    return sh(host, script).mustBeOk();
  }

  /// The same on each host.
  List<String> onAll(String script) {
    return HOSTS.stream().map(host -> must(host, script)).toList();
  }

  /// The same, started and not waited for, with arguments of its own.
  LocalProgram.Running start(String host, String script, String arguments) {
    return LocalProgram.start(
        List.of(program(), "sh", host, "sh", "-c", "set -- " + arguments + "\n" + script),
        Map.of());
  }

  String kubectl(String... words) {
    List<String> command =
        new ArrayList<>(
            List.of(
                program(),
                "sh",
                CONTROL_PLANE,
                "kubectl",
                "--kubeconfig",
                "/etc/kubernetes/admin.conf",
                "--request-timeout",
                "20s"));
    command.addAll(List.of(words));
    return LocalProgram.run(command).mustBeOk();
  }

  /// In the lab's network, with its keys and names.
  LocalProgram.Running in(Map<String, String> environment, List<String> command) {
    List<String> words = new ArrayList<>(List.of(program(), "in", "--"));
    words.addAll(command);
    return LocalProgram.start(words, environment);
  }

  /// There is no registry: a workload's image goes from node to node. A ctr that knows `--local`
  /// loses the end of what it exports without it.
  void bringImage(String image, String from, String to) {
    String local = sh(from, "ctr images export --help").out().contains("--local") ? "--local " : "";
    LocalProgram.run(
            List.of(
                "bash",
                "-o",
                "pipefail",
                "-c",
                ("%1$s sh %2$s ctr -n k8s.io images export %3$s--platform linux/amd64 - %4$s"
                        + " | %1$s sh %5$s ctr -n k8s.io images import --platform linux/amd64 -")
                    .formatted(program(), from, local, image, to)))
        .mustBeOk();
  }

  void off(String host) {
    LocalProgram.run(List.of(program(), "off", host)).mustBeOk();
    off.add(host);
  }

  void on(String host) {
    LocalProgram.run(List.of(program(), "on", host)).mustBeOk();
    off.remove(host);
  }

  /// Hosts whose sshd was connected to since then, as their own logs tell. sshd's own words for a
  /// connection are there whether or not a login came of it. A host that is off was opened by
  /// nobody.
  Set<String> openedSince(Instant since) {
    Set<String> opened = new TreeSet<>();
    for (String host : HOSTS) {
      if (off.contains(host)) {
        continue;
      }
      String log =
          must(
              host,
              "journalctl --sync; journalctl -u ssh --no-pager -o cat --since '@%d.%06d'"
                  .formatted(since.getEpochSecond(), since.getNano() / 1000));
      if (log.contains("Connection from 10.200.70.1 ")
          || log.contains("Connection from fd00:10:200:70::1 ")) {
        opened.add(host);
      }
    }
    return opened;
  }

  /// A status field of a Node's condition Ready: True, False, Unknown.
  String ready(String node) {
    return kubectl(
        "get", "node", node, "-o", "jsonpath={.status.conditions[?(@.type==\"Ready\")].status}");
  }

  /// When its kubelet last said how it is, to the second.
  Instant heartbeat(String node) {
    return Instant.parse(
        kubectl(
            "get",
            "node",
            node,
            "-o",
            "jsonpath={.status.conditions[?(@.type==\"Ready\")].lastHeartbeatTime}"));
  }

  /// The version that the first control plane's kubelet says it is, such as `v1.35.4`.
  String version() {
    return kubectl(
        "get", "node", CONTROL_PLANE, "-o", "jsonpath={.status.nodeInfo.kubeletVersion}");
  }

  List<String> nodes() {
    return kubectl("get", "nodes", "-o", "jsonpath={range .items[*]}{.metadata.name}{'\\n'}{end}")
        .lines()
        .toList();
  }

  /// Without not-ready:NoExecute, which the node controller takes away in its own time and which
  /// every pod tolerates for its first 300 s.
  String taints(String node) {
    return kubectl(
            "get",
            "node",
            node,
            "-o",
            "jsonpath={range .spec.taints[*]}{.key}={.value}:{.effect}{'\\n'}{end}")
        .lines()
        .filter(taint -> !taint.equals("node.kubernetes.io/not-ready=:NoExecute"))
        .map(taint -> taint + "\n")
        .collect(java.util.stream.Collectors.joining());
  }

  String labels(String node) {
    return kubectl("get", "node", node, "-o", "jsonpath={.metadata.labels}");
  }

  /// Descriptions of the bootstrap tokens that kubegraft made and that are still there.
  String tokensOfOurs() {
    return kubectl(
            "-n",
            "kube-system",
            "get",
            "secrets",
            "--field-selector",
            "type=bootstrap.kubernetes.io/token",
            "-o",
            "go-template={{range .items}}{{with .data.description}}{{. |"
                + " base64decode}}{{\"\\n\"}}{{end}}{{end}}")
        .lines()
        .filter(line -> line.startsWith("kubegraft"))
        .reduce("", (left, right) -> left + right + "\n");
  }

  /// A node in service: Ready, and nothing of a graft left on it.
  void assertInService(String node) {
    assertThat(ready(node)).as("Ready of %s", node).isEqualTo("True");
    assertThat(taints(node)).doesNotContain("kubegraft", "node.kubernetes.io/");
    assertThat(tokensOfOurs()).isEmpty();
    assertThat(must(node, "ls -A /run /etc/kubernetes")).doesNotContain("kubegraft");
    assertThat(must(node, "grep server: /etc/kubernetes/kubelet.conf")).contains("localhost:6443");
  }

  /// No end of a copy between hosts is left on it: no process with its key, and no port.
  void assertNoCopyGoesOn(String host) {
    assertThat(must(host, "pgrep -fa '^openssl s_(server|client)' || true"))
        .as("copies that go on at %s", host)
        .isEmpty();
  }

  /// Most conditions start kubectl or kubegraft, and compete with the cluster for the processors.
  static void until(String what, Duration limit, Callable<Boolean> condition) {
    poll(what, limit, Duration.ofSeconds(1), condition);
  }

  /// For a story that must act while a brief state lasts.
  static void catchMoment(String what, Duration limit, Callable<Boolean> condition) {
    poll(what, limit, Duration.ofMillis(200), condition);
  }

  private static void poll(
      String what, Duration limit, Duration interval, Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(limit)
        .pollDelay(Duration.ZERO)
        .pollInterval(interval)
        .until(condition);
  }
}
