package io.kubegraft.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.etcd.FewHosts;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.RecoveryAction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.problem.Hint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepSurveyTest {
  private static final String FOLDER = "/etc/kubernetes/manifests/";
  private static final Action UPGRADE =
      new UpgradeAction.ControlPlane("cp-1", "v1.36.3", "kubeadm", true, false);

  private RootedHost host;

  @BeforeEach
  void aControlPlane(@TempDir Path folder) {
    host = new RootedHost("cp-1", folder);
    host.file("/root/.profile", "");
    for (String pod : List.of("kube-apiserver", "etcd", "kube-vip")) {
      host.file(FOLDER + pod + ".yaml", manifest(pod));
    }
  }

  private static String manifest(String pod) {
    return "kind: Pod\nmetadata:\n  labels: {name: x}\n  name: %s\n  namespace: kube-system\n"
        .formatted(pod);
  }

  private Plan planned(Action action) {
    StepList steps = new StepList();
    steps
        .in(Phase.API_SERVERS)
        .add("cp-1", action, new Disruption.Restarts("a pod", "cp-1"), "", List.of());
    return StepSurvey.admitted(
        new Plan(steps.all(), List.of(), List.of(), List.of(), new TreeSet<>()),
        new FewHosts(List.of(host)),
        1);
  }

  @Test
  void whateverChangesAPodIsRefusedBesideItsCopyUntilTheAdviceIsTaken() {
    Map.of(
            UPGRADE,
            "kube-apiserver",
            new ControlPlaneAction.UpdateApiServer("cp-1", List.of(), List.of()),
            "kube-apiserver",
            new RecoveryAction.Follow("cp-1", List.of(), true),
            "kube-apiserver",
            new CompanionAction.Member("v1.36.3", "1", "cp-1", "v3.6.14", "etcd:3.6.14", true),
            "etcd",
            new RemovalAction.LeaveAddress(List.of("kube-vip"), "api:6443", List.of(), Map.of()),
            "kube-vip")
        .forEach((action, pod) -> {
          host.file(FOLDER + "Bob's $(old) copy", manifest(pod));

          Plan refused = planned(action);

          assertThat(refused.steps()).isEmpty();
          assertThat(refused.refusals().getFirst().what())
              .contains("Bob's $(old) copy defines the same pod as " + pod + ".yaml");
          Hint advice = refused.refusals().getFirst().next().hints().getFirst();
          host.must(((Hint.OnHost) advice).command(), Duration.ofSeconds(30));
          assertThat(planned(action).steps()).hasSize(1);
          assertThat(host.has(FOLDER + pod + ".yaml")).isTrue();
        });
  }

  @Test
  void noKubeletIsPointedToAServerForWhichItWouldAskItsProxy() {
    host.process(70, "kubelet");
    host.tool("systemctl", "echo MainPID=70");
    Action moved =
        new ControlPlaneAction.Kubeconfigs(
            Map.of("/etc/kubernetes/kubelet.conf", "https://10.0.0.2:6443"));

    host.file("/proc/70/environ", "HTTPS_PROXY=http://proxy:3128\0NO_PROXY=10.0.0.1\0");
    assertThat(planned(moved).refusals().getFirst().what())
        .contains("kubelet on cp-1", "NO_PROXY does not cover 10.0.0.2");

    host.file("/proc/70/environ", "HTTPS_PROXY=http://proxy:3128\0NO_PROXY=10.0.0.0/24\0");
    assertThat(planned(moved).steps()).hasSize(1);
  }

  @Test
  void aBackupIsRefusedOnAHostThatCouldNotRestoreItsSnapshot() {
    Action backup =
        new BackupAction.Take(
            "c", "", List.of("cp-1"), "/b", "c", Optional.empty(), Optional.empty());
    host.file("/etc/etcd.env", "");
    host.tool("etcdctl", "echo 'etcdctl version: 3.6.4'");

    assertThat(planned(backup).refusals().getFirst().what()).contains("etcdutl is missing");
  }

  @Test
  void aCopyInJsonIsACopy() {
    host.file(
        FOLDER + "saved.json",
        "{\"kind\":\"Pod\",\"metadata\":{\"namespace\":\"kube-system\",\"name\":\"kube-apiserver\"}}");

    assertThat(planned(UPGRADE).refusals()).hasSize(1);
  }

  @Test
  void whatAKubeletDoesNotTakeForThatPodStopsNothing() {
    host.file(FOLDER + ".kube-apiserver.yaml.swp", manifest("kube-apiserver"));
    host.file(FOLDER + "old/kube-apiserver.yaml", manifest("kube-apiserver"));
    host.file(FOLDER + "kube-apiserver.yaml.txt", "a: [note");
    host.file(FOLDER + "empty", "");
    host.file(FOLDER + "kube-vip.yaml.bak", manifest("kube-vip"));

    assertThat(planned(UPGRADE).steps()).hasSize(1);
  }
}
