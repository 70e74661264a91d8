package io.kubegraft.graft.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import io.kubegraft.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The real probe on a host with made-up logs. Times are seconds since the wait began.
@Timeout(60)
class DiagnosisTest {
  static final String PANIC =
      """
      Flag --max-pods has been deprecated, This parameter should be set via the config file
      panic: failed to merge global and in-flight KubeletConfiguration while setting defaults, \
      error: unrecognized feature gate: Nope

      goroutine 1 [running]:
      """
          + """
          k8s.io/kubernetes/cmd/kubelet/app.loadConfigFile({0x55d142894740?, 0xc000390708?})
          \tk8s.io/kubernetes/cmd/kubelet/app/server.go:71 +0x1414
          """
              .repeat(60);
  private static final String NO_CONFIG =
      failed("open /var/lib/kubelet/config.yaml: no such file or directory");
  private static final String BAD_FLAG = "Error: unknown flag: --nope";
  private static final Pod MANAGER =
      new Pod("kube-controller-manager-node1", "bc449538bd25dc8e916a59305e6d6fdc");
  private static final Pod PROXY =
      new Pod("kube-proxy-x7k2p", "11111111-7c1e-4b0a-9d55-0123456789ab");
  private static final Pod CALICO =
      new Pod("calico-node-b9zq4", "22222222-7c1e-4b0a-9d55-0123456789ab");

  @TempDir private Path directory;
  private RootedHost host;
  private final StringBuilder journal = new StringBuilder();
  private final List<String> progress = new CopyOnWriteArrayList<>();

  /// On the host's clock. By default, the test's files are older than the wait.
  private long began;

  private volatile long waited;
  private int processes = 100;

  private record Pod(String name, String uid) {}

  @BeforeEach
  void aHealthyHost() throws IOException {
    host = new RootedHost("node1", directory);
    host.tool("date", "echo >>/run/probes; cat /run/now");
    host.tool("systemctl", "for unit; do :; done; cat \"/run/$unit\" 2>/dev/null");
    host.tool("journalctl", "cat /run/journal");
    unit("containerd", "running");
    unit("kubelet", "running");
    began = changed(host.file("/etc/kubernetes/manifests/kube-controller-manager.yaml", "")) + 500;
  }

  @Test
  void aShortWaitNeverProbesAndALongOneOnlyEveryFewSeconds() {
    Diagnosis diagnosis = diagnosis(Scope.NODE);
    for (int second : List.of(0, 9)) {
      at(second);
      diagnosis.update();
    }
    assertThat(host.has("/run/probes")).isFalse();

    for (int second : List.of(10, 11, 14, 15)) {
      at(second);
      diagnosis.update();
    }
    assertThat(host.text("/run/probes")).hasLineCount(2);
    assertThat(diagnosis.describe("joining")).isEqualTo("joining");
    assertThat(diagnosis.explanation()).isEmpty();
  }

  @Test
  void aHostThatIsExpectedToBeDownIsNotProbed() {
    Diagnosis diagnosis = diagnosis(Scope.NODE).onlyWhile(() -> false);
    at(60);
    diagnosis.update();

    assertThat(host.has("/run/probes")).isFalse();
  }

  @Test
  void aWaitEndsEarlyWithThePanicOfAKubeletThatKeepsExiting() {
    kubeletExits(PANIC, 1, 11, 21);
    Waiting waiting = waiting(diagnosis(Scope.NODE).require(Diagnosis.KUBELET));
    at(30);

    assertThatThrownBy(() -> waiting.until(() -> Optional.of("no Node"), Code.JOIN, Next.none()))
        .hasMessage(
            """
            no Node
            Cause on node1: kubelet has exited: panic: failed to merge global and in-flight \
            KubeletConfiguration while setting defaults, error: unrecognized feature gate: Nope
            This does not heal by itself, so kubegraft stopped waiting.
            Full log: journalctl -u kubelet\
            """);
  }

  @Test
  void aKubeletThatLacksItsConfigurationIsNamedAndWaitedFor() {
    kubeletExits(NO_CONFIG, 1, 11, 21, 31);
    Waiting waiting = waiting(diagnosis(Scope.NODE).require(Diagnosis.KUBELET));
    at(40);
    List<String> reasons = new ArrayList<>(List.of("no Node", "no Node", "no Node"));
    Supplier<Optional<String>> missing =
        () -> reasons.isEmpty() ? Optional.empty() : Optional.of(reasons.removeFirst());

    waiting.until(missing, Code.JOIN, Next.none());

    assertThat(progress.getLast())
        .startsWith("waiting: kubelet has exited: \"command failed\"")
        .endsWith("no such file or directory\" (no Node)");
  }

  @Test
  void exitsBeforeTheWaitDoNotCountSoARollbackIsWaitedFor() {
    kubeletExits(PANIC, -20, -10, 1, 11);

    assertThat(after(30, Diagnosis.KUBELET).isPermanent()).isFalse();
  }

  @Test
  void exitsForDifferentReasonsAreNotPermanent() {
    kubeletExits(PANIC, 1);
    kubeletExits(NO_CONFIG, 11);
    kubeletExits(PANIC, 21);

    assertThat(after(30, Diagnosis.KUBELET).isPermanent()).isFalse();
  }

  @Test
  void aComponentThatTheWaitDoesNotRequireNeverEndsIt() {
    kubeletExits(PANIC, 1, 11, 21);

    assertThat(after(30, List.of("etcd")).isPermanent()).isFalse();
  }

  @Test
  void theRuntimeComesBeforeTheKubelet() {
    kubeletExits(failed("validate CRI v1 runtime API: connection refused"), 1);
    unit("containerd", "dead");

    assertThat(cause(10)).isEqualTo("containerd is not running");

    unit("crio", "running");
    assertThat(cause(10)).startsWith("kubelet has exited");
  }

  @Test
  void aStaticPodThatTheKubeletHasNoRoomForIsPermanent() {
    rejected(-300);

    assertThat(cause(10))
        .isEqualTo(
            "the kubelet rejected kube-controller-manager: the node lacks resources:"
                + " (res: cpu, q: 150)");
    assertThat(after(10, Diagnosis.CONTROL_PLANE).isPermanent()).isFalse();
    assertThat(after(30, Diagnosis.CONTROL_PLANE).isPermanent()).isTrue();
  }

  @Test
  void aRejectionOfAnEarlierManifestIsNoCause() {
    rejected(-600);

    assertThat(after(30, Diagnosis.CONTROL_PLANE).explanation()).isEmpty();
  }

  @Test
  void aStaticPodIsPermanentlyBrokenAfterThreeExitsWithAConfigurationError() throws IOException {
    String help =
        "Usage:\n  kube-controller-manager [flags]\n\nMisc flags:\n" + "  --a\n".repeat(200);
    crashed(MANAGER, "kube-controller-manager", 2, 12, BAD_FLAG + "\n" + help);
    assertThat(cause(15)).isEqualTo("kube-controller-manager keeps crashing: " + BAD_FLAG);
    assertThat(after(30, Diagnosis.CONTROL_PLANE).isPermanent()).isFalse();

    crashed(MANAGER, "kube-controller-manager", 3, 32, BAD_FLAG + "\n" + help);
    Diagnosis diagnosis = after(35, Diagnosis.CONTROL_PLANE);
    assertThat(diagnosis.isPermanent()).isTrue();
    assertThat(diagnosis.explanation()).endsWith(MANAGER.uid() + "/kube-controller-manager/3.log");
  }

  @Test
  void aCrashSoonAfterAChangeOfTheManifestMayBeTheOldPods() throws IOException {
    began -= 600;
    crashed(MANAGER, "kube-controller-manager", 5, 105, BAD_FLAG);

    assertThat(after(140, Diagnosis.CONTROL_PLANE).isPermanent()).isFalse();
  }

  @Test
  void aStaticPodThatCrashesForAnotherReasonIsWaitedFor() throws IOException {
    crashed(MANAGER, "kube-controller-manager", 6, 200, failed("bind: address already in use"));

    Diagnosis diagnosis = after(210, Diagnosis.CONTROL_PLANE);

    assertThat(diagnosis.explanation()).contains("address already in use");
    assertThat(diagnosis.isPermanent()).isFalse();
  }

  @Test
  void aWorkloadWithAStaticPodsNameIsIgnored() throws IOException {
    crashed(new Pod("etcd-0", PROXY.uid()), "etcd", 5, 40, BAD_FLAG);

    assertThat(after(45, Diagnosis.CONTROL_PLANE).explanation()).isEmpty();
  }

  @Test
  void kubeProxyComesBeforeThePodNetworkAndThatBeforeDns() throws IOException {
    Pod dns = new Pod("coredns-5d784884df-zx4mq", "33333333-7c1e-4b0a-9d55-0123456789ab");
    crashed(dns, "coredns", 1, 3, "[FATAL] plugin/loop: Loop detected");
    assertThat(cause(10)).startsWith("coredns keeps crashing");

    crashed(CALICO, "install-cni", 1, 5, "2027-01-04 10:00:00.1 [FATAL][1] install.go 499: no API");
    assertThat(cause(10))
        .isEqualTo(
            "calico-node (container install-cni) keeps crashing: [FATAL][1] install.go 499: no API");

    crashed(PROXY, "kube-proxy", 1, 4, failed("can't use the IPVS proxier"));
    assertThat(cause(10))
        .isEqualTo(
            "kube-proxy keeps crashing: \"command failed\" err=\"can't use the IPVS proxier\"");
  }

  @Test
  void aPodThatHasRecoveredIsNoCause() throws IOException {
    crashed(CALICO, "install-cni", 1, 5, "no API");
    running(CALICO, "install-cni", 2, 15, "installing");
    assertThat(cause(20)).endsWith("restarted after a crash: no API");
    assertThat(cause(90)).isEmpty();

    host.noProcess(processes);
    running(CALICO, "calico-node", 0, 18, "started");
    assertThat(cause(20)).isEmpty();
  }

  @Test
  void anInvalidImageNameEndsOnlyAWaitForThatDaemonSet() {
    podError(
        30,
        CALICO,
        "calico-node",
        "InvalidImageName",
        "couldn't parse image name \\\\\\\"A:\\\\\\\"");

    assertThat(cause(35))
        .isEqualTo("calico-node can't start: InvalidImageName: couldn't parse image name \"A:\"");
    assertThat(after(35, Diagnosis.KUBELET).isPermanent()).isFalse();
    assertThat(after(35, List.of("kube-system/calico-node")).isPermanent()).isTrue();
  }

  @Test
  void aFailedPullIsWaitedFor() {
    podError(30, CALICO, "calico-node", "ErrImagePull", "rpc error: code = Unknown desc = timeout");

    assertThat(cause(35)).isEqualTo("calico-node can't start: ErrImagePull: timeout");
    assertThat(after(35, List.of("kube-system/calico-node")).isPermanent()).isFalse();
  }

  @Test
  void aKubeletThatKeepsFailingToRegisterSaysWhy() {
    Diagnosis diagnosis = diagnosis(Scope.NODE);
    List<String> lines = new ArrayList<>();
    for (int second = 10; second <= 25; second += 5) {
      log(
          second - 1,
          7,
          "E0104 10:00:08.1 7 a.go:1] \"Unable to register node with API server\" err=\"EOF\"");
      at(second);
      diagnosis.update();
      lines.add(diagnosis.describe("joining"));
    }

    assertThat(lines.subList(0, 3)).as("as in every join").containsOnly("joining");
    assertThat(lines.getLast()).startsWith("the kubelet can't register its Node").contains("EOF");
    assertThat(cause(60)).isEmpty();
  }

  @Test
  void aDeadKubernetesServiceComesBeforeThePodNetwork() throws IOException {
    crashed(CALICO, "install-cni", 1, 5, "no API");
    running(
        PROXY,
        "kube-proxy",
        0,
        -20,
        """
        E0104 10:00:00.1 1 proxier.go:1564] "Failed to execute iptables-restore" err=<
        \texit status 2: Couldn't load match `statistic'
         > ipFamily="IPv4"
        I0104 10:00:00.2 1 proxier.go:833] "Sync failed" retryingTime="30s"
        """);
    try (ServerSocket service = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      host.file(
          "/proc/" + processes + "/environ",
          "KUBERNETES_SERVICE_HOST=127.0.0.1\0KUBERNETES_SERVICE_PORT=%d\0"
              .formatted(service.getLocalPort()));
      assertThat(cause(10)).startsWith("calico-node");
    }

    assertThat(cause(10))
        .startsWith("kube-proxy runs, but the kubernetes Service (127.0.0.1:")
        .contains("Couldn't load match `statistic'");
  }

  @Test
  void anotherSourceIsAskedWhenTheHostShowsNothing() {
    Diagnosis diagnosis = diagnosis(Scope.NODE).orElse(() -> Optional.of("no node fits"));
    at(10);
    diagnosis.update();

    assertThat(diagnosis.explanation()).isEqualTo("\nCause: no node fits");
  }

  @Test
  void kubeadmIsStoppedWhenTheKubeletThatItConfiguredKeepsExiting() throws IOException {
    // The probe's delay makes the wait seem to have begun after kubeadm wrote the file.
    began = changed(host.file("/var/lib/kubelet/kubeadm-flags.env", "")) + 1;
    kubeletExits(PANIC, 1, 11, 21);

    Output output = kubeadm(Diagnosis.KUBELET, "timeout 50 sleep 50");

    assertThat(output.stdout()).isEqualTo("exit 143\n");
    assertThat(progress.getLast()).contains("feature gate: Nope (kubeadm init)");
  }

  @Test
  void kubeadmIsNotStoppedForAKubeletThatItHasNotConfiguredYet() {
    host.file("/var/lib/kubelet/kubeadm-flags.env", "");
    kubeletExits(PANIC, 1, 11, 21);

    assertThat(kubeadm(Diagnosis.KUBELET, untilTwoReports()).stdout()).isEqualTo("exit 0\n");
    assertThat(progress).containsOnly("kubeadm init");
  }

  @Test
  void aKubeadmThatRequiresNothingIsDiagnosedAndNeverStopped() throws IOException {
    crashed(MANAGER, "kube-controller-manager", 3, 28, BAD_FLAG);

    assertThat(kubeadm(List.of(), untilTwoReports()).stdout()).isEqualTo("exit 0\n");
    assertThat(progress.getFirst()).startsWith("kube-controller-manager keeps crashing");
  }

  @Test
  void theEndOfAUnitsLogHasThePanicAndNotItsStack() {
    host.file("/run/journal", PANIC + "kubelet.service: Failed with result 'exit-code'.\n");

    assertThat(UnitLog.of(host, "kubelet", 2)).startsWith("panic: ").endsWith("'exit-code'.");
  }

  private static String untilTwoReports() {
    return "timeout 50 sh -c 'until [ -e /run/report2 ]; do sleep 0.1; done'";
  }

  private Output kubeadm(Collection<String> required, String command) {
    host.withProcesses();
    Diagnosis diagnosis = diagnosis(Scope.STATIC_PODS).require(required);
    at(30);
    return diagnosis.runKubeadm(
        Script.of("kubeadm init").then(command + "; echo \"exit $?\""),
        Duration.ofMinutes(1),
        () -> "kubeadm init",
        (text, _, _) -> {
          progress.add(text);
          host.file("/run/report" + progress.size(), "");
        });
  }

  private Waiting waiting(Diagnosis diagnosis) {
    return new Waiting(
            Duration.ofHours(1), Duration.ofMillis(1), (text, _, _) -> progress.add(text))
        .diagnosing(diagnosis);
  }

  private Diagnosis diagnosis(Scope scope) {
    waited = 0;
    return new Diagnosis(
        host,
        scope,
        new Clock() {
          @Override
          public long nanos() {
            return TimeUnit.SECONDS.toNanos(waited);
          }

          @Override
          public void sleep(Duration time) {
            throw new AssertionError("a diagnosis never sleeps");
          }
        });
  }

  private void at(int second) {
    waited = second;
    host.file("/run/now", (began + second) + "\n");
    host.file("/run/journal", journal.toString());
  }

  private Diagnosis after(int seconds, Collection<String> required) {
    Diagnosis diagnosis = diagnosis(Scope.NODE).require(required);
    at(seconds);
    diagnosis.update();
    return diagnosis;
  }

  private String cause(int seconds) {
    return after(seconds, List.of()).describe("").replace(" ()", "");
  }

  private static long changed(Path file) throws IOException {
    return Files.getLastModifiedTime(file).to(TimeUnit.SECONDS);
  }

  private static String failed(String error) {
    return "E0104 10:00:00.503367   19088 run.go:72] \"command failed\" err=\"" + error + "\"";
  }

  private void unit(String name, String state) {
    host.file("/run/" + name + ".service", "MainPID=7\nLoadState=loaded\nSubState=" + state + "\n");
  }

  /// journalctl prints a tab as eight spaces.
  private void log(int second, int pid, String text) {
    for (String line : text.replace("\t", " ".repeat(8)).lines().toList()) {
      journal.append("%d.123456 node1 kubelet[%d]: %s\n".formatted(began + second, pid, line));
    }
  }

  private void kubeletExits(String output, int... seconds) {
    unit("kubelet", "auto-restart");
    for (int second : seconds) {
      log(second, ++processes, output);
      journal.append(
          "%d.2 node1 systemd[1]: kubelet.service: Failed with result 'exit-code'.\n"
              .formatted(began + second));
    }
  }

  private void rejected(int second) {
    log(
        second,
        7,
        """
        I0104 10:00:00.1 7 predicate.go:185] "Failed to admit pod, unexpected error while \
        attempting to recover from admission failure" pod="kube-system/%s" err="preemption: error \
        finding a set of pods to preempt: no set of running pods found to reclaim resources: \
        [(res: cpu, q: 150), ]"
        """
            .formatted(MANAGER.name()));
  }

  private void podError(int second, Pod pod, String container, String reason, String message) {
    log(
        second,
        7,
        """
        E0104 10:00:00.1 7 pod_workers.go:1324] "Error syncing pod, skipping" err="failed to \
        \\"StartContainer\\" for \\"%s\\" with %s: \\"%s\\"" pod="kube-system/%s" podUID="%s"
        """
            .formatted(container, reason, message, pod.name(), pod.uid()));
  }

  private void crashed(Pod pod, String container, int restarts, int second, String output)
      throws IOException {
    containerLog(pod, container, restarts, second, output);
    podError(
        second + 1,
        pod,
        container,
        "CrashLoopBackOff",
        "back-off 10s restarting failed container=%s pod=%s_kube-system(%s)"
            .formatted(container, pod.name(), pod.uid()));
  }

  private void running(Pod pod, String container, int restarts, int second, String output)
      throws IOException {
    String id = "%064x".formatted(++processes);
    host.file("/proc/" + processes + "/cgroup", "0::/kubepods/cri-containerd-" + id + ".scope\n");
    Path link =
        host.path(
            "/var/log/containers/%s_kube-system_%s-%s.log".formatted(pod.name(), container, id));
    Files.createDirectories(link.getParent());
    Files.createSymbolicLink(link, containerLog(pod, container, restarts, second, output));
    Files.getFileAttributeView(link, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
        .setTimes(FileTime.from(began + second, TimeUnit.SECONDS), null, null);
  }

  private Path containerLog(Pod pod, String container, int restarts, int second, String output)
      throws IOException {
    Path file =
        host.file(
            "/var/log/pods/kube-system_%s_%s/%s/%d.log"
                .formatted(pod.name(), pod.uid(), container, restarts),
            output.replaceAll("(?m)^", "2027-01-04T10:00:00.123456789Z stderr F "));
    return Files.setLastModifiedTime(file, FileTime.from(began + second, TimeUnit.SECONDS));
  }
}
