package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.model.Task.Planned;
import io.kubegraft.plan.UpgradeWay;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TrustAction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every operation, on clusters of many shapes, by runs that are killed anywhere and with hosts
/// that die for a while: the {@link Laws} hold all the way, the next run always goes on, and in the
/// end the wish has come true and the plan is empty. `-Dkubegraft.seed=N` begins with another seed,
/// and `-Dkubegraft.operation=NAME` takes only one.
class ModelTest {
  private static final long FIRST = Long.getLong("kubegraft.seed", 1);

  /// `./test --all` asks for more.
  private static final int SEEDS = Integer.getInteger("kubegraft.seeds", 60);

  /// An operation gets up to this many, until its rarest kind of step has come up.
  private static final int MAX_SEEDS = Math.max(SEEDS, 170);

  private static final int MOST_FAULTS = 4;

  /// Each with the kinds of steps that must have come up: else its seeds prove too little.
  static Stream<Arguments> operations() {
    return Stream.of(
            operation(
                "apply",
                Task::grow,
                "learner promote join apiserver proxy haproxy take-back verify"),
            operation(
                "remove",
                Task::remove,
                "drain forget stop etcd-remove etcd-clean apiserver kubeconfigs delete clean"),
            operation(
                "promote",
                Task::promote,
                "promote-worker take-back learner proxy apiserver verify"),
            operation(
                "demote",
                Task::demote,
                "proxy kubeadm-config demote etcd-remove etcd-clean mark-worker"),
            operation("rejoin", Task::rejoin, "etcd-remove forget learner join verify"),
            operation("replace", Task::replace, "learner join forget stop etcd-remove delete"),
            operation(
                "endpoint",
                Task::endpoint,
                "certificate local-proxy own-name endpoint kube-proxy kubeadm-config"),
            operation(
                "upgrade",
                Task::upgrade,
                "etcd-v2-off new-etcd control-plane rollout new-coredns new-containerd new-kubelet uncordon check pause"),
            operation(
                "certs",
                Task::certs,
                "renew loopback revive prove extend-ca revive-ca longer-ca publish-ca"),
            operation(
                "rotate",
                Task::rotate,
                "rotation new-key round trust use drop restart-pods rewrite rotated"),
            operation("backup", CareTasks::backup, "backup"),
            operation(
                "restore",
                CareTasks::restore,
                "restore-stage backup control-plane-off stop-pods etcd-swap etcd-settle node-restart restored"),
            operation("defrag", CareTasks::defrag, "snapshot compact defrag defrag-full disarm"),
            operation(
                "rebuild",
                CareTasks::rebuild,
                "etcd-aside etcd-remove learner pod-learner promote etcd-rebuilt"),
            operation("reboot", CareTasks::reboot, "cordon drain run reboot return uncordon"),
            operation(
                "reconfigure",
                CareTasks::reconfigure,
                "set-server set-kubelet set-config cordon drain uncordon"),
            operation("recover", Task::recover, "stand-aside copy-data alone follow"))
        .filter(each ->
            ((Named<?>) each.get()[0])
                .getName()
                .matches(System.getProperty("kubegraft.operation", ".*")));
  }

  private static Arguments operation(String name, Function<Random, Task> tasks, String kinds) {
    return Arguments.of(Named.of(name, tasks), kinds.split(" "));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("operations")
  void theLawsHoldAndTheWishComesTrue(Function<Random, Task> tasks, String[] kinds) {
    Set<String> done = new TreeSet<>();
    List<AssertionError> broken = new ArrayList<>();
    for (long seed = FIRST; seed < FIRST + MAX_SEEDS; seed++) {
      if (seed >= FIRST + SEEDS && done.containsAll(List.of(kinds))) {
        break;
      }
      // Neighbouring seeds of Random begin alike.
      Random random = new Random(new SplittableRandom(seed).nextLong());
      List<String> log = new ArrayList<>();
      try {
        carryOut(tasks.apply(random), random, log);
      } catch (AssertionError | RuntimeException e) {
        broken.add(
            new AssertionError(
                "seed %d: %s\n  %s".formatted(seed, e.getMessage(), String.join("\n  ", log)), e));
      }
      log.stream()
          .filter(line -> line.startsWith("after "))
          .forEach(line -> done.add(line.split("[ /]")[1]));
    }
    if (!broken.isEmpty()) {
      broken.sort(Comparator.comparingInt(it -> String.valueOf(it.getMessage()).length()));
      throw new AssertionError(
          "%d seeds fail; the shortest story is of %s"
              .formatted(broken.size(), broken.getFirst().getMessage()),
          broken.getFirst().getCause());
    }
    assertThat(done).contains(kinds);
  }

  /// The seeds make a dead member, in a pod and as a service. Its successor is a learner that has
  /// not started for one moment only, which seeded kills seldom meet.
  @ParameterizedTest
  @ValueSource(longs = {136, 605})
  void theReplacementOfADeadMemberGoesOnWhereverItWasKilled(long seed) {
    boolean whole = false;
    for (int moment = 1; !whole; moment++) {
      Random random = new Random(new SplittableRandom(seed).nextLong());
      Task task = Task.replace(random);
      assertThat(task.cluster().machines(host -> !host.on && host.etcdData)).hasSize(1);
      ModelRun killed = run(task, accepted(task), new ArrayList<>());
      killed.killAt(moment);
      whole = killed.carryOut(random);

      assertThat(run(task, accepted(task), new ArrayList<>()).carryOut(random)).isTrue();
      task.reached().run();
    }
  }

  private static void carryOut(Task task, Random random, List<String> log) {
    log.add(task.cluster().toString());
    Optional<Planned> planned =
        task.planner()
            .get()
            .filter(it -> it.plan().refusals().isEmpty() && it.plan().leftOut().isEmpty());
    if (planned.isEmpty()) {
      return;
    }
    do {
      for (int faults = random.nextInt(MOST_FAULTS + 1); faults > 0; faults--) {
        withAFault(task, planned.orElseThrow(), random, log);
        planned = Optional.of(accepted(task));
      }
      assertThat(run(task, planned.orElseThrow(), log).carryOut(random))
          .as("a run without faults does all its steps")
          .isTrue();
      planned = planned.filter(ModelTest::stopsEarly).map(_ -> accepted(task));
    } while (planned.isPresent());
    assertThat(accepted(task).plan().steps()).extracting(Step::id).as("the second plan").isEmpty();
    task.reached().run();
  }

  /// A rotation stops before its last round, and the revival of a CA before the pods.
  private static boolean stopsEarly(Planned planned) {
    return planned.plan().steps().stream()
        .map(Step::action)
        .anyMatch(action ->
            action instanceof TrustAction.Gate gate
                ? gate.stage() == Rotation.Stage.READY
                : planned.state().isEmpty() && action instanceof CertificateAction);
  }

  private static Planned accepted(Task task) {
    Planned planned =
        task.planner().get().orElseThrow(() -> new AssertionError("no API server responds"));
    assertThat(planned.plan().refusals())
        .extracting(Refusal::what)
        .as("what our own run began is refused")
        .isEmpty();
    assertThat(planned.plan().leftOut())
        .extracting(LeftOut::what)
        .as("left out after our own run")
        .isEmpty();
    return planned;
  }

  private static void withAFault(Task task, Planned planned, Random random, List<String> log) {
    ModelRun run = run(task, planned, log);
    int moment = 1 + random.nextInt(1 + planned.plan().steps().size() * 3 / 2);
    boolean reboots =
        planned.plan().steps().stream().anyMatch(step -> step.action() instanceof RebootAction);
    if ((reboots || !UpgradeWay.of(planned.plan()).versions().isEmpty())
        && random.nextInt(3) == 0) {
      List<Machine> cordoned = task.cluster().machines(host -> host.cordoned);
      run.until(moment);
      run.carryOut(random);
      assertThat(task.cluster().machines(host -> host.cordoned))
          .as("left cordoned by --until")
          .isSubsetOf(cordoned);
      return;
    }
    if (random.nextInt(3) > 0) {
      run.killAt(moment);
      run.carryOut(random);
      if (random.nextBoolean()) {
        task.cluster().machines.values().forEach(host -> host.stillReady = false);
      }
      return;
    }
    List<Machine> on = task.cluster().machines(host -> host.on);
    Machine dying = on.get(random.nextInt(on.size()));
    run.at(
        moment,
        () -> {
          log.add(dying.name + " dies");
          dying.on = false;
        });
    run.carryOut(random);
    // A recovery is told which hosts are lost for good: one that is only away would be taken for
    // that.
    if (planned.state().isPresent()) {
      task.planner().get().ifPresent(meanwhile -> run(task, meanwhile, log).carryOut(random));
    }
    log.add(dying.name + " is back");
    dying.on = true;
  }

  private static ModelRun run(Task task, Planned planned, List<String> log) {
    log.add("-- a run of " + planned.plan().steps().size() + " steps");
    return new ModelRun(task.cluster(), planned.plan(), planned.state(), task.leaving(), log);
  }
}
