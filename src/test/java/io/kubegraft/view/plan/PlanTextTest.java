package io.kubegraft.view.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Part;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.Golden;
import io.kubegraft.view.Samples;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Look;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PlanTextTest {
  @Test
  void oneWorkerIsToldStepByStepWithReasons() throws IOException {
    Golden.check("plan-one-worker", text(Samples.workers("k8s-node6")));
  }

  @Test
  void coloursChangeNothingButColours() throws IOException {
    String coloured =
        PlanText.render(Samples.workers("k8s-node6"), new Look(80, true, true), Optional.empty());

    assertThat(coloured.replaceAll("\033\\[[0-9]*m", ""))
        .isEqualTo(text(Samples.workers("k8s-node6")));
    Golden.check("plan-one-worker-colour", coloured);
  }

  @Test
  void aWideTerminalIsUsed() throws IOException {
    Golden.check(
        "plan-partly-120",
        PlanText.render(Samples.partly(), new Look(120, false, true), Optional.empty()));
    Golden.check(
        "plan-partly-40",
        PlanText.render(Samples.partly(), new Look(40, false, true), Optional.empty()));
  }

  @Test
  void hostsLeftOutAndNotesAreTold() throws IOException {
    Golden.check("plan-partly", text(Samples.partly()));
  }

  @Test
  void refusalsTellWhatToDoNext() throws IOException {
    Golden.check("plan-refused", text(Samples.refused()));
  }

  @Test
  void nothingToDoIsSaidPlainly() {
    assertThat(text(Samples.nothing()))
        .isEqualTo("No changes. The cluster matches the inventory.\n");
  }

  @Test
  void hostsThatAreLeftOutForTheSameReasonAreToldOnceAndOthersByThemselves() {
    List<LeftOut> left = new ArrayList<>();
    for (int i = 1; i <= 300; i++) {
      left.add(
          new LeftOut(
              "worker" + i,
              Code.SSH_UNREACHABLE,
              "worker" + i + " (10.0." + i / 200 + "." + i % 200 + ":22): no response within 10 s",
              Next.on("worker" + i, "true")));
    }
    left.add(new LeftOut("worker301", Code.SUDO, "sudo wants a password", Next.none()));
    Plan plan = new Plan(List.of(), List.of(), left, List.of(), new TreeSet<>());

    String text = text(plan).replaceAll("\\s+", " ");

    assertThat(text)
        .contains(
            "300 hosts are skipped for the same reason (worker1, worker2, worker3 and 297 more);"
                + " worker1: worker1 (10.0.0.1:22): no response within 10 s",
            "worker301 is skipped: sudo wants a password")
        .doesNotContain("worker4 ", "worker300");
    assertThat(text(plan).lines()).hasSizeLessThan(15);
  }

  @Test
  void aClusterIsNotSaidToBeAsTheInventorySaysAboveANoteThatItIsOtherwise() {
    Plan noted =
        new Plan(
            List.of(),
            List.of(),
            List.of(),
            List.of(new Note("node k8s-node9 is in the cluster and not in the inventory")),
            new TreeSet<>());

    assertThat(text(noted))
        .startsWith("No changes. There is nothing to do; see the notes below.\n")
        .doesNotContain("matches the inventory");
  }

  @Test
  void everyFileIsListedWithItsSourceAndWhatIsChangedAndAlikeHostsOnce() {
    String text =
        PlanText.renderWithFiles(Samples.alike(6, 7), new Look(100, false, true), Optional.empty());

    assertThat(text)
        .startsWith(
            PlanText.render(Samples.alike(6, 7), new Look(100, false, true), Optional.empty()))
        .containsOnlyOnce("Files of k8s-node6, k8s-node7 (")
        .contains(
            "  /etc/kubernetes/kubelet.env from k8s-node4: name and addresses rewritten\n",
            "  /usr/local/bin/kubelet from k8s-node4 (412 MB)\n",
            "  /etc/kubernetes/kubelet.conf from kubeadm join\n");
  }

  @Test
  void programsAreToldEveryFileWhereTheyAskForIt() {
    Plan plan = Samples.workers("k8s-node6");

    assertThat(PlanJson.render(plan, Operator.unknown(), Optional.empty()))
        .doesNotContain("kubelet.env");
    assertThat(
            PlanJson.renderWithFiles(plan, Operator.unknown(), Optional.empty())
                .replaceAll("\\s+", ""))
        .contains(
            "{\"path\":\"/etc/kubernetes/kubelet.env\",\"from\":\"k8s-node4\","
                + "\"how\":\"nameandaddressesrewritten\",\"bytes\":0}");
  }

  @Test
  void manyAlikeHostsAreToldOnceAndAllNamed() throws IOException {
    String text = text(Samples.alike(6, 25));

    Golden.check("plan-twenty", text);
    assertThat(text).contains("+ k8s-node6 to k8s-node25 (20 hosts: worker)\n");
  }

  @Test
  void whatIsOtherwiseOnSomeHostsIsToldWithTheirNames() {
    List<Step> steps = new ArrayList<>(Samples.alike(6, 12).steps());
    steps.addAll(Samples.worker("k8s-node13", List.of()));

    assertThat(text(Samples.plan(steps, List.of())))
        .contains("  + k8s-node6 to k8s-node13 (8 hosts)\n")
        .contains("       on k8s-node13: check the host (nothing to fix)\n")
        .containsOnlyOnce("start containerd.service");
  }

  @Test
  void hostsThatAreNotCountedThroughAreAllNamedOnce() {
    List<String> names = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      names.add("rack" + i % 7 + "-" + Integer.toString(i * 7919, 36));
      steps.addAll(Samples.worker(names.getLast(), List.of()));
    }

    String text = text(Samples.plan(steps, names));

    for (String name : names) {
      assertThat(text).containsPattern("\\b" + name + "\\b");
    }
    assertThat(text).contains(" and 37 more (40 hosts)\n");
  }

  @Test
  void fiveHundredHostsWithManyDonorsAreReadOnTwoPages() {
    List<Step> steps = new ArrayList<>();
    List<String> hosts = new ArrayList<>();
    for (int i = 101; i <= 600; i++) {
      String donor = "node" + (i - 101) / 3;
      hosts.add("node" + i);
      hosts.add(donor);
      for (Step step : Samples.worker("node" + i, List.of())) {
        steps.add(
            step.action() instanceof Action.CopyNodeFiles copy
                ? new Step(
                    step.id(),
                    step.part(),
                    step.host(),
                    step.after(),
                    step.disrupts(),
                    donor + " is a healthy worker",
                    new Action.CopyNodeFiles(
                        donor,
                        copy.from(),
                        copy.to(),
                        Map.of(),
                        List.of(),
                        copy.writes(),
                        List.of()))
                : step);
      }
    }
    Plan plan = Samples.plan(steps, hosts);

    assertThat(text(plan))
        .contains("(some use another host than the one named here")
        .contains("+ node101 to node600 (500 hosts: worker)")
        .satisfies(text -> assertThat(text.lines()).hasSizeLessThan(50));
    // As much as GitHub takes in a comment.
    assertThat(PlanMarkdown.render(plan, Operator.unknown(), Optional.empty()))
        .hasSizeLessThan(65_536);
  }

  @Test
  void everyRestartIsPrinted() {
    Step join = Samples.worker("k8s-node6", List.of()).get(5);
    Step restarting =
        new Step(
            "kubelet/k8s-node6",
            new Part(Phase.WORKERS, ""),
            "k8s-node6",
            List.of("join/k8s-node5", join.id()),
            new Disruption.Restarts("nginx-proxy", "k8s-node5"),
            "it must learn of the new server",
            new Action.FollowSiblings("https://localhost:6443", Map.of(), List.of()));

    String text = text(Samples.plan(List.of(join, restarting), List.of("k8s-node6")));

    assertThat(text)
        .contains("restarts nginx-proxy on k8s-node5\n")
        .contains("Restarts:        nginx-proxy on k8s-node5\n")
        .doesNotContain("none");
  }

  @Test
  void aHostThatHasJoinedAlreadyIsAChangeAndNotAnAddition() {
    Step verify = Samples.worker("k8s-node6", List.of()).getLast();

    assertThat(text(Samples.plan(List.of(verify), List.of("k8s-node6"))))
        .startsWith("Plan: 1 host to change, 0 to remove.\n");
  }

  @Test
  void noLineIsWiderThanTheTerminalUnlessItIsThereToBeCopied() {
    for (Plan plan : List.of(Samples.partly(), Samples.refused(), Samples.alike(1, 30))) {
      for (int width : new int[] {60, 80, 120}) {
        assertThat(PlanText.render(plan, new Look(width, false, true), Optional.empty()).lines())
            .filteredOn(line -> !line.startsWith("    Next: ") && !line.startsWith("          "))
            .allSatisfy(line -> assertThat(Columns.width(line)).isLessThanOrEqualTo(width));
      }
    }
  }

  @Test
  void nothingThatAHostSaysReachesTheTerminalAsAControlCode() {
    Plan evil =
        new Plan(
            List.of(),
            List.of(
                new Refusal(
                    Code.HOST_SYSTEM,
                    "os is \033[2J\033]0;title\007evil\u009b1m",
                    Next.here("reboot\r"))),
            List.of(),
            List.of(),
            new java.util.TreeSet<>());

    assertThat(text(evil)).contains("os is evil").doesNotContainPattern("[\033\r\007\u009b]");
  }

  @Test
  void withoutUnicodeThereIsOnlyAscii() {
    assertThat(PlanText.render(Samples.alike(6, 25), new Look(80, false, false), Optional.empty()))
        .matches("[\\n -~]*");
    assertThat(PlanText.render(Samples.partly(), new Look(80, false, false), Optional.empty()))
        .matches("[\\n -~]*");
  }

  @Test
  void whatItTookBeforeIsExpectedAgain() {
    Expected expected = new Expected(Duration.ofSeconds(95), 3);

    assertThat(
            PlanText.render(Samples.workers("k8s-node6"), Look.plain(), Optional.of(expected))
                .replaceAll("\\s+", " "))
        .contains("Time: about 2 min, based on 3 earlier runs");
  }

  @Test
  void inAPullRequestTheStepsAreFoldedAndWhatHostsSayStaysText() throws IOException {
    Golden.check(
        "plan-markdown",
        PlanMarkdown.render(Samples.partly(), Operator.unknown(), Optional.empty()));
    Golden.check(
        "plan-markdown-refused",
        PlanMarkdown.render(Samples.refused(), Operator.unknown(), Optional.empty()));

    Plan evil =
        new Plan(
            List.of(),
            List.of(new Refusal(Code.HOST_SYSTEM, "</details>*a*\n| [b](c)", Next.none())),
            List.of(),
            List.of(),
            new TreeSet<>());
    assertThat(PlanMarkdown.render(evil, Operator.unknown(), Optional.empty()))
        .contains("\\</details\\>\\*a\\*<br>\\| \\[b\\](c)");
  }

  private static String text(Plan plan) {
    return PlanText.render(plan, Look.plain(), Optional.empty());
  }
}
