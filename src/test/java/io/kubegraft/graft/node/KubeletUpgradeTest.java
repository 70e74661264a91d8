package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.RemoteException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The real script on a host under a scratch folder; what the node then runs is the API's word.
@Timeout(60)
class KubeletUpgradeTest extends AgainstFakeApi {
  private static final String NEW = "/var/lib/kubegraft/v1.36.3/";

  private static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";

  @TempDir private Path folder;
  private RootedHost host;

  @BeforeEach
  void aNodeWithARelease() {
    host = new RootedHost("k8s-node4", folder);
    host.tool(
        "systemctl",
        """
        case $1 in
          cat) printf '[Service]\\nExecStart=/usr/local/bin/kubelet \\\\\\n  $KUBELET_ARGS\\n' ;;
          restart) echo "$2" >>/run/restarted ;;
        """
            + RootedHost.MAIN_PID
            + " esac");
    host.service("kubelet", 700, 60);
    host.tool("journalctl", "echo unknown flag");
    host.tool("kubelet", "echo old");
    host.tool("kubeadm", "echo old");
    for (String program : List.of("kubelet", "kubeadm", "kubectl")) {
      host.file(NEW + program, "new");
    }
    fake.put(
        "/api/v1/nodes/node4/proxy/pods",
        "{\"kind\":\"PodList\",\"apiVersion\":\"v1\",\"items\":[]}");
  }

  private static void runs(String version) {
    fake.put(
        "/api/v1/nodes/node4",
        """
        {"kind": "Node", "apiVersion": "v1",
         "metadata": {"name": "node4", "creationTimestamp": "2026-11-23T03:47:09Z"}, "spec": {},
         "status": {"nodeInfo": {"kubeletVersion": "%s"},
                    "conditions": [{"type": "Ready", "status": "True"}]}}
        """
            .formatted(version));
  }

  private KubeletUpgrade upgrade() {
    return upgrade(_ -> {});
  }

  private KubeletUpgrade upgrade(Consumer<Progress> gate) {
    return upgrade(gate, Duration.ofMillis(400));
  }

  private KubeletUpgrade upgrade(Consumer<Progress> gate, Duration limit) {
    return new KubeletUpgrade(
        api,
        host,
        new UpgradeAction.Kubelet(
            "node4", "v1.36.3", List.of("kubelet", "kubeadm", "kubectl"), List.of(FLAGS)),
        gate,
        limit);
  }

  @Test
  void theNewProgramsTakeThePlacesOfTheOldOnesAndNoOthers() {
    runs("v1.36.3");

    upgrade().act((_, _, _) -> {});

    assertThat(host.text("/usr/local/bin/kubelet")).isEqualTo("new");
    assertThat(host.text("/usr/local/bin/kubeadm")).isEqualTo("new");
    assertThat(host.path("/usr/local/bin/kubelet")).isExecutable();
    assertThat(host.has("/usr/local/bin/kubectl")).isFalse();
    assertThat(host.text("/run/restarted")).isEqualTo("kubelet.service\n");
  }

  @Test
  void aKubeletThatKnowsNoPodYetIsUnderstood() {
    runs("v1.36.3");
    fake.put("/api/v1/nodes/node4/proxy/pods", "{\"kind\":\"PodList\",\"items\":null}");

    assertThat(upgrade().check()).isTrue();
  }

  private static void kubeletRefuses(BooleanSupplier now) {
    fake.refusing(call ->
        Optional.of(new FakeApi.Refusal(403, 0, "Forbidden"))
            .filter(_ -> call.endsWith("/proxy/pods") && now.getAsBoolean()));
  }

  @Test
  void aNewKubeletThatRefusesTheApiServerAtFirstIsWaitedFor() {
    runs("v1.36.3");
    AtomicBoolean refused = new AtomicBoolean();
    kubeletRefuses(() -> host.has("/run/restarted") && !refused.getAndSet(true));

    upgrade(_ -> {}, Duration.ofSeconds(30)).act((_, _, _) -> {});

    assertThat(refused).isTrue();
    assertThat(host.text("/usr/local/bin/kubelet")).isEqualTo("new");
  }

  @Test
  void aNewKubeletThatAlwaysRefusesTheApiServerIsTakenBack() {
    runs("v1.36.3");
    kubeletRefuses(() -> host.text("/usr/local/bin/kubelet").equals("new"));

    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {}))
        .hasMessageContaining("k8s-node4: the kubelet's pods can't be listed: it returns 403");
    assertThat(host.text("/usr/local/bin/kubelet")).endsWith("echo old");
  }

  @Test
  void whereTheNewKubeletDoesNotComeUpTheOldOneRunsAgain() {
    runs("v1.35.4");

    StepException failure =
        catchThrowableOfType(StepException.class, () -> upgrade().act((_, _, _) -> {}));

    assertThat(host.text("/usr/local/bin/kubelet")).endsWith("echo old");
    assertThat(host.text("/run/restarted").lines()).hasSize(2);
    assertThat(failure)
        .hasMessageContaining("Rolled back to kubelet v1.35.4.")
        .hasMessageContaining("unknown flag");
  }

  @Test
  void theOldOneAlsoComesBackWhereSystemdDoesNotStartTheNewOneAndItsLogCannotBeRead() {
    runs("v1.35.4");
    host.tool(
        "systemctl",
        """
        case $1 in
          cat) echo ExecStart=/usr/local/bin/kubelet ;;
          reset-failed) rm -f /run/failed ;;
          restart) [ ! -e /run/failed ] && grep -q old /usr/local/bin/kubelet || { : >/run/failed; exit 1; } ;;
        """
            + RootedHost.MAIN_PID
            + " esac");
    host.tool("journalctl", "exit 1");

    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {}))
        .hasMessageContainingAll(
            "kubelet.service did not start", "Rolled back to kubelet v1.35.4.", "can't be read");
  }

  @Test
  void aNewKubeletThatReportsReadyButDoesNotStayUpIsRolledBack() {
    runs("v1.36.3");
    host.service("kubelet", 701, 2);

    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {}))
        .hasMessageContaining("kubelet has not stayed up for 5 s");

    assertThat(host.text("/usr/local/bin/kubelet")).endsWith("echo old");
  }

  @Test
  void theFlagThatANewKubeletRefusesIsTakenOutAndNoOther() {
    runs("v1.36.3");
    host.file(FLAGS, "ARGS=\"--v=2 --pod-infra-container-image=registry.k8s.io/pause:3.10\"\n");

    upgrade().act((_, _, _) -> {});

    assertThat(host.text(FLAGS)).isEqualTo("ARGS=\"--v=2 \"\n");
  }

  @Test
  void aPackageWhoseProgramIsReplacedIsHeld() {
    runs("v1.36.3");
    host.tool("dpkg-query", "echo \"${2##*/}: $2\"");
    host.tool("apt-mark", "case $1 in showhold) echo kubeadm ;; hold) echo $2 >>/run/held ;; esac");

    upgrade().act((_, _, _) -> {});

    assertThat(host.text("/run/held")).isEqualTo("kubelet\n");
  }

  /// Killed after the programs were changed and before the restart.
  @Test
  void doneOnceMoreItKeepsTheProgramThatRanBefore() {
    runs("v1.36.3");
    upgrade().act((_, _, _) -> {});
    runs("v1.35.4");

    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {})).isInstanceOf(StepException.class);

    assertThat(host.text("/usr/local/bin/kubelet")).endsWith("echo old");
  }

  @Test
  void nothingIsChangedWhileTheClusterDoesNotAllowIt() {
    runs("v1.35.4");
    StepException closed =
        new StepException(Code.API_NOT_READY, "not now", Next.kubegraft("status"));
    KubeletUpgrade upgrade =
        upgrade(_ -> {
          throw closed;
        });

    assertThatThrownBy(() -> upgrade.act((_, _, _) -> {})).isSameAs(closed);

    assertThat(host.text("/usr/local/bin/kubelet")).endsWith("echo old");
    assertThat(host.has("/run/restarted")).isFalse();
  }

  /// Also where a run that was killed has taken the flag out.
  @Test
  void theOldKubeletComesBackWithItsFlags() {
    String flags = "ARGS=\"--pod-infra-container-image=registry.k8s.io/pause:3.10 --v=2\"\n";
    host.file(FLAGS, flags);
    runs("v1.36.3");
    upgrade().act((_, _, _) -> {});
    runs("v1.35.4");

    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {})).isInstanceOf(StepException.class);

    assertThat(host.text(FLAGS)).isEqualTo(flags);
  }

  @Test
  void flagsThatWereEditedSinceAreNotTakenBack() {
    host.file(FLAGS, "ARGS=--pod-infra-container-image=registry.k8s.io/pause:3.10\n");
    runs("v1.36.3");
    upgrade().act((_, _, _) -> {});
    host.file(FLAGS, "ARGS=--v=4\n");
    runs("v1.35.4");

    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {})).isInstanceOf(StepException.class);

    assertThat(host.text(FLAGS)).isEqualTo("ARGS=--v=4\n");
  }

  @Test
  void aProgramGetsTheSelinuxLabelOfItsPlace() {
    runs("v1.36.3");
    host.tool("restorecon", "echo \"${2##*/} $(cat \"$2\")\" >>/run/labelled");

    upgrade().act((_, _, _) -> {});

    assertThat(host.text("/run/labelled").lines()).containsExactly("kubelet new", "kubeadm new");
  }

  @Test
  void aProgramThatARunHasLeftWithoutItsLabelGetsItFromTheNext() {
    runs("v1.36.3");
    host.tool("restorecon", "exit 1");
    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {})).isInstanceOf(RemoteException.class);
    host.tool("restorecon", "echo \"${2##*/}\" >>/run/labelled");

    upgrade().act((_, _, _) -> {});

    assertThat(host.text("/run/labelled").lines()).contains("kubelet");
  }
}
