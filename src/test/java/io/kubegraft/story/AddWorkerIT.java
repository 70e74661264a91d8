package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The seed of it all: one line more in the inventory, and k8s-node6 is in service. And out again.
@Story(
    minutes = 3,
    covers =
        "graft/node/|graft/join/|graft/host/|NodeSteps|/model.sh|graft/image/|operation/grow/"
            + "|plan/grow/|plan/node/|plan/role/|ModelProbe|NodeSetupProbe|node-setup.sh|ImageProbe"
            + "|/images.sh|KubeletProbe|/kubelet.sh|BootstrapTokens|/Nodes.java|NodePods|ImagePulls"
            + "|/extra.sh|/owners.sh|/patches.sh|/linked.sh|NeededImages|WorkFactory|GrowingOptions")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AddWorkerIT {
  private static final String INVENTORY = "examples/2-add-worker.ini";

  /// One pod, which must always be there, and has only one node to be on.
  private static final String TIED =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tied}
      spec:
        replicas: 1
        selector: {matchLabels: {app: tied}}
        template:
          metadata: {labels: {app: tied}}
          spec:
            nodeSelector: {kubernetes.io/hostname: k8s-node6}
            terminationGracePeriodSeconds: 1
            containers:
            - name: tied
              image: "docker.io/library/busybox:1.35"
              imagePullPolicy: IfNotPresent
              command: [sleep, "100000"]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: tied}
      spec: {minAvailable: 1, selector: {matchLabels: {app: tied}}}
      """;

  @TempDir static Path state;

  @Test
  @Order(1)
  void thePlanForOneWorkerNamesThreeHostsAndRestartsNothing(Lab lab, @TempDir Path folder)
      throws IOException {
    lab.blank("k8s-node6");
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String before = everything(lab);

    LocalProgram.Ended text =
        kubegraft.run("plan", "--detailed-exitcode", "-i", INVENTORY, "--out", saved());
    LocalProgram.Ended json = kubegraft.run("plan", "-o", "json", "-i", INVENTORY);
    LocalProgram.Ended shuffled =
        kubegraft.run("plan", "-o", "json", "-i", shuffled(folder, 7).toString());

    assertThat(text.exit()).as("%s", text).isEqualTo(2);
    assertThat(text.out())
        .containsPattern("Hosts contacted: +k8s-node1, k8s-node4, k8s-node5, k8s-node6\\n")
        .containsPattern("Restarts: +none\\n");
    assertThat(json.exit()).as("%s", json).isEqualTo(0);
    JsonNode plan = Kubegraft.json(json.out());
    List<String> kinds = new ArrayList<>();
    plan.path("steps")
        .forEach(step -> {
          kinds.add(step.path("kind").asText());
          assertThat(step.path("host").asText()).isEqualTo("k8s-node6");
          assertThat(step.path("disrupts").path("kind").asText()).isEqualTo("none");
        });
    assertThat(kinds)
        .containsExactly(
            "prepare",
            "files",
            "runtime",
            "images",
            "node-programs",
            "join",
            "kubelet",
            "finish",
            "verify");
    assertThat(text.out().lines().filter(line -> line.matches(" {4}\\d+\\. .*")).count())
        .isEqualTo(kinds.size());
    assertThat(Kubegraft.json(shuffled.out())).isEqualTo(plan);
    assertThat(everything(lab)).isEqualTo(before);
    assertThat(state.resolve("kubegraft")).doesNotExist();
  }

  @Test
  @Order(2)
  void applyOfTheSavedPlanPutsTheNodeIntoServiceAndOpensNoOtherHost(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    List<String> seen = new ArrayList<>();

    Kubegraft.Watched apply =
        kubegraft.watched(
            run -> seen.addAll(Onlooker.sees(run, "k8s-node6")), "apply", saved(), "--web");

    assertThat(apply.ended().exit()).as("%s", apply.ended()).isEqualTo(0);
    assertThat(seen).endsWith("machine working", "machine serving");
    assertThat(apply.opened()).containsExactly("k8s-node1", "k8s-node4", "k8s-node5", "k8s-node6");
    assertThat(apply.said())
        .containsPattern("k8s-node6 +Ready .*← new")
        .containsPattern("Hosts contacted: +k8s-node1, k8s-node4, k8s-node5, k8s-node6\\n")
        .containsPattern("Restarts: +none\\n");
    lab.assertInService("k8s-node6");
  }

  @Test
  @Order(3)
  void nothingOfTheDonorsIdentityIsLeft(Lab lab) {
    LocalProgram.Ended found =
        lab.sh(
            "k8s-node6",
            "grep -rlwE 'k8s-node4|10\\.200\\.70\\.14' /etc /var/lib/kubelet/config.yaml"
                + " /usr/local/etc 2>/dev/null | grep -v '^/etc/hosts$'");

    assertThat(found.out()).isEmpty();
  }

  @Test
  @Order(3)
  void programsAndImagesWentStraightFromTheDonorAndNothingOfThatIsLeft(Lab lab) throws IOException {
    assertThat(new Kubegraft(lab, state).journal())
        .noneMatch(event -> event.path("detail").asText().contains("through this machine"));
    for (String host : List.of("k8s-node4", "k8s-node6")) {
      lab.assertNoCopyGoesOn(host);
    }
  }

  @Test
  @Order(4)
  void aPodOnTheNewNodeAnswersAPodOnAnotherAndIsAnswered(Lab lab) {
    lab.must(
        Lab.CONTROL_PLANE,
        "cat >/run/pods.yml <<'END'\n"
            + pod("old", "k8s-node4")
            + "---\n"
            + pod("new", "k8s-node6")
            + "END\nkubectl apply -f /run/pods.yml");
    try {
      lab.bringImage("docker.io/library/busybox:1.35", "k8s-node4", "k8s-node6");
      lab.kubectl("wait", "--for=condition=Ready", "pod/old", "pod/new", "--timeout=60s");
      assertThat(asks(lab, "old", "new")).isEqualTo("here is new\n");
      assertThat(asks(lab, "new", "old")).isEqualTo("here is old\n");
    } finally {
      lab.must(Lab.CONTROL_PLANE, "kubectl delete -f /run/pods.yml --wait=false");
    }
  }

  @Test
  @Order(5)
  void theRunFolderTellsAllAndHoldsNoSecret(Lab lab) throws IOException {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Path run = kubegraft.lastRun();
    List<JsonNode> journal = kubegraft.journal();

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(run)))
        .isEqualTo("rwx------");
    assertThat(Kubegraft.json(LocalProgram.read(run.resolve("plan.json"))).path("opens"))
        .hasSize(4);
    assertThat(journal.getFirst().path("event").asText()).isEqualTo("run-started");
    assertThat(journal.getLast().path("event").asText()).isEqualTo("run-finished");
    assertThat(journal.getLast().path("outcome").asText()).isEqualTo("done");
    assertThat(journal.stream().filter(e -> e.path("event").asText().equals("step-done")))
        .hasSize(9);
    try (Stream<Path> files = Files.list(run)) {
      assertThat(files.map(LocalProgram::read))
          .allSatisfy(text ->
              assertThat(text)
                  .doesNotContain("PRIVATE KEY")
                  .doesNotContain("client-key-data")
                  .doesNotContainPattern("\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b"));
    }
  }

  @Test
  @Order(6)
  void aSecondApplyLooksAtAllHostsInServiceAndFindsNothingToDo(Lab lab) {
    Kubegraft.Watched again = new Kubegraft(lab, state).apply(0, "-i", INVENTORY);

    assertThat(again.ended().out()).contains("No changes");
    assertThat(again.opened()).containsExactly("k8s-node1", "k8s-node4", "k8s-node5", "k8s-node6");
  }

  @Test
  @Order(7)
  void aSavedPlanThatIsDoneNoLongerFits(Lab lab) {
    LocalProgram.Ended again = new Kubegraft(lab, state).run("apply", saved());

    assertThat(again.exit()).as("%s", again).isEqualTo(4);
    assertThat(again.oneLine())
        .contains("is out of date", "no longer needed: k8s-node6: 9 steps")
        .contains("kubegraft plan --inventory " + INVENTORY + " --out " + saved());
  }

  @Test
  @Order(8)
  void statusShowsTheNewNodeAndAHealthyCluster(Lab lab) {
    LocalProgram.Ended status = new Kubegraft(lab, state).run("status", "-i", INVENTORY);

    assertThat(status.exit()).as("%s", status).isEqualTo(0);
    assertThat(status.out())
        .containsPattern("API: +healthy")
        .containsPattern("etcd: +healthy, 1 voter")
        .containsPattern("k8s-node6 +Ready");
  }

  /// Settings that hold only because the machine had them already, or that were never written down,
  /// are gone after the next boot: the ones of the host's network are made anew with it, those of
  /// the kernel are put to its defaults here.
  @Test
  @Order(9)
  void aRebootFindsAllThatTheNodeNeedsOnItsDisk(Lab lab) {
    String donors = settings(lab, "k8s-node4");
    lab.off("k8s-node6");
    lab.must(
        "k8s-node4", "sysctl -qw vm.overcommit_memory=0 kernel.panic=0 kernel.panic_on_oops=0");
    Instant booted = Instant.now();
    lab.on("k8s-node6");

    Lab.until(
        "a word of k8s-node6's kubelet after its boot, and Ready",
        Duration.ofMinutes(2),
        () -> lab.heartbeat("k8s-node6").isAfter(booted) && lab.ready("k8s-node6").equals("True"));
    assertThat(settings(lab, "k8s-node6")).isEqualTo(donors).contains("vm.overcommit_memory = 1");
    lab.assertInService("k8s-node6");
    Kubegraft kubegraft = new Kubegraft(lab, state);
    assertThat(kubegraft.run("plan", "-i", INVENTORY).out()).contains("No changes");
    Lab.until(
        "a status that finds nothing",
        Duration.ofMinutes(2),
        () -> kubegraft.run("status", "--deep", "-i", INVENTORY).exit() == 0);
  }

  @Test
  @Order(10)
  void aBudgetThatAllowsNoEvictionHoldsUpTheRemovalAndTheNodeStaysCordoned(Lab lab) {
    lab.must(
        Lab.CONTROL_PLANE,
        "cat >/run/tied.yml <<'END'\n" + TIED + "END\nkubectl apply -f /run/tied.yml");
    lab.bringImage("docker.io/library/busybox:1.35", "k8s-node4", "k8s-node6");
    lab.kubectl("wait", "--for=condition=Available", "deployment/tied", "--timeout=60s");

    Kubegraft.Watched held = remove(lab, "--drain-timeout", "10");

    assertThat(held.ended().exit()).as("%s", held.ended()).isEqualTo(6);
    assertThat(held.said())
        .contains(
            "PodDisruptionBudget default/tied allows no eviction now",
            "The disruption budget tied needs 1 healthy pods");
    assertThat(lab.ready("k8s-node6")).isEqualTo("True");
    assertThat(lab.kubectl("get", "node", "k8s-node6")).contains("SchedulingDisabled");
    lab.kubectl("delete", "poddisruptionbudget", "tied");
  }

  @Test
  @Order(11)
  void removeTakesItOutAndGoesOnWhereItWasHeldUp(Lab lab) {
    Kubegraft.Watched removed = remove(lab);

    assertThat(removed.ended().exit()).as("%s", removed.ended()).isEqualTo(0);
    assertThat(removed.said()).contains("1 pod evicted", "k8s-node6 removed");
    assertThat(removed.opened()).containsExactly("k8s-node1", "k8s-node6");
    assertThat(lab.nodes()).doesNotContain("k8s-node6");
    assertThat(
            lab.must(
                "k8s-node6",
                "ls -d /etc/kubernetes /var/lib/kubelet 2>/dev/null; crictl pods -q; iptables-save"
                    + " | grep KUBE-; pgrep -x kubelet; cat /etc/resolv.conf | grep 10.233; true"))
        .isEmpty();
    lab.kubectl("delete", "deployment", "tied");
    assertThat(remove(lab).said()).contains("No changes");
  }

  @Test
  @Order(12)
  void theSameHostJoinsAgain(Lab lab) {
    Kubegraft.Watched again = new Kubegraft(lab, state).apply(0, "-i", INVENTORY);

    assertThat(again.said()).contains("In service: k8s-node6");
    lab.assertInService("k8s-node6");
  }

  /// The pod can run nowhere else, which is accepted.
  private static Kubegraft.Watched remove(Lab lab, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of("remove", "k8s-node6", "--yes", "--accept-pending", "-i", INVENTORY));
    words.addAll(List.of(more));
    return new Kubegraft(lab, state).watched(words.toArray(String[]::new));
  }

  /// All that the donor's files tell the kernel, as that host's has it now.
  private static String settings(Lab lab, String host) {
    String keys =
        lab.must(
            "k8s-node4",
            "cat /etc/sysctl.conf /etc/sysctl.d/*.conf | sed -n 's/^ *\\([a-z][^ =]*\\) *=.*/\\1/p'"
                + " | sort -u | tr '\n' ' '");
    assertThat(keys).contains("net.ipv4.ip_forward", "kernel.panic", "vm.overcommit_memory");
    return lab.must(host, "sysctl " + keys);
  }

  /// What a plan must not change: /etc of every host, and the cluster's nodes.
  private static String everything(Lab lab) {
    StringBuilder text = new StringBuilder(String.join(" ", lab.nodes()));
    for (String host : Lab.HOSTS) {
      text.append('\n').append(host).append(' ');
      text.append(
          lab.must(
              host,
              "cd /etc; find . -type f -print0 | sort -z | xargs -0 sha256sum | sha256sum;"
                  + " find . | sort | sha256sum; ls /usr/local/bin /opt /run/kubegraft* 2>/dev/null"
                  + " | sha256sum; cat /proc/sys/net/ipv4/ip_forward"));
    }
    return text.toString();
  }

  /// The example with its lines in another order inside each section.
  private static Path shuffled(Path folder, long seed) throws IOException {
    List<List<String>> sections = new ArrayList<>();
    for (String line : Files.readAllLines(LocalProgram.CHECKOUT.resolve(INVENTORY))) {
      if (line.startsWith("[")) {
        sections.add(new ArrayList<>(List.of(line)));
      } else if (!line.isBlank()) {
        sections.getLast().add(line);
      }
    }
    Random random = new Random(seed);
    sections.forEach(section -> Collections.shuffle(section.subList(1, section.size()), random));
    Collections.shuffle(sections.subList(1, sections.size()), random);
    Path file = folder.resolve("shuffled.ini");
    Files.write(file, sections.stream().flatMap(List::stream).toList());
    return file;
  }

  private static String saved() {
    return state.resolve("plan.json").toString();
  }

  private static String pod(String name, String node) {
    return """
    apiVersion: v1
    kind: Pod
    metadata: {name: %1$s}
    spec:
      nodeName: %2$s
      terminationGracePeriodSeconds: 0
      containers:
      - name: web
        image: "docker.io/library/busybox:1.35"
        imagePullPolicy: IfNotPresent
        command: [sh, -c, "mkdir /www; echo here is %1$s >/www/index.html; httpd -f -p 8080 -h /www"]
    """
        .formatted(name, node);
  }

  private static String asks(Lab lab, String from, String to) {
    String address = lab.kubectl("get", "pod", to, "-o", "jsonpath={.status.podIP}");
    StringBuilder answer = new StringBuilder();
    // Routes to a new node's pods are there within moments of it being Ready.
    Lab.until(
        from + " reaches " + to,
        Duration.ofSeconds(30),
        () -> {
          LocalProgram.Ended wget =
              lab.sh(
                  Lab.CONTROL_PLANE,
                  "kubectl exec " + from + " -- timeout 5 wget -qO- http://" + address + ":8080/");
          answer.setLength(0);
          answer.append(wget.out());
          return wget.exit() == 0;
        });
    return answer.toString();
  }
}
