package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.inventory.Role;
import io.kubegraft.operation.grow.Grow;
import io.kubegraft.operation.remove.Remove;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Where a plan's advice starts with a removal, an operator who follows it, and then every further
/// advice, reaches what the inventory says.
class AdviceTest {
  private static final int MOST_COMMANDS = 4;
  private static final Pattern REMOVE =
      Pattern.compile("kubegraft remove (\\S+)( --offline)?( --role control-plane)?");
  private static final Scope SCOPE =
      new Scope(Optional.empty(), Optional.empty(), new Scope.Accepted(true, false, Set.of()));

  enum Situation {
    /// The Node of a reinstalled control plane was deleted by hand.
    MEMBER_WITHOUT_DATA(
        true,
        host -> {
          host.cleanNode();
          host.cleanMember();
          host.unregister();
        }),
    /// A demotion was killed, and the inventory already lists the host as a worker.
    INTERRUPTED_DEMOTION(
        false,
        host -> {
          host.labels.put(RoleChange.LABEL, "");
          host.manifests = host.serverRuns = false;
          host.roles.remove(Role.CONTROL_PLANE);
          host.roles.add(Role.WORKER);
        }),
    /// A stacked member was removed with etcdctl, and its control plane is still there.
    CONTROL_PLANE_WITHOUT_MEMBER(true, Machine::cleanMember);

    private final boolean stacked;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Consumer<Machine> cause;

    Situation(boolean stacked, Consumer<Machine> cause) {
      this.stacked = stacked;
      this.cause = cause;
    }
  }

  @ParameterizedTest
  @EnumSource
  void theAdviceLeadsToTheInventory(Situation situation) {
    List<ModelCluster> clusters =
        IntStream.range(0, 60)
            .mapToObj(seed ->
                ModelCluster.of(
                    new Random(new SplittableRandom(seed).nextLong()), situation.stacked))
            .filter(cluster ->
                cluster.machines(Machine::isControlPlane).size() == 3 && !cluster.haproxy)
            .toList();
    assertThat(clusters).isNotEmpty();
    for (ModelCluster cluster : clusters) {
      situation.cause.accept(cluster.machine("cp-1"));
      if (situation == Situation.CONTROL_PLANE_WITHOUT_MEMBER) {
        cluster.members.remove(cluster.memberOn(cluster.machine("cp-1")).orElseThrow());
      }
      Task apply =
          Task.of(
              cluster,
              new Grow(SCOPE),
              looks -> looks.growth(SCOPE),
              () -> cluster.machines.values().forEach(host -> Task.hasItsRoles(cluster, host)));
      List<String> commands = new ArrayList<>();
      for (Optional<String> advice = run(apply); advice.isPresent(); advice = run(apply)) {
        commands.add(advice.get());
        assertThat(commands).as("advice in %s", cluster).hasSizeLessThan(MOST_COMMANDS);
        assertThat(run(removal(cluster, advice.get()))).as("the refusal of %s", advice).isEmpty();
      }
      assertThat(commands).as("advice in %s", cluster).isNotEmpty();
      apply.reached().run();
    }
  }

  /// @return the advice, if the plan is refused or skips a host
  private static Optional<String> run(Task task) {
    Task.Planned planned = task.planner().get().orElseThrow();
    Optional<String> advice =
        Stream.concat(
                planned.plan().refusals().stream().map(Refusal::next),
                planned.plan().leftOut().stream().map(LeftOut::next))
            .map(next -> next.inWords(Operator.unknown()))
            .reduce((first, second) -> first + "\n" + second);
    if (advice.isEmpty()) {
      assertThat(
              new ModelRun(
                      task.cluster(),
                      planned.plan(),
                      planned.state(),
                      task.leaving(),
                      new ArrayList<>())
                  .carryOut(new Random(1)))
          .isTrue();
    }
    return advice;
  }

  private static Task removal(ModelCluster cluster, String advice) {
    Matcher command = REMOVE.matcher(advice);
    assertThat(command.find()).as("a removal in: %s", advice).isTrue();
    RemovalRequest request =
        new RemovalRequest(
            List.of(command.group(1)),
            command.group(3) == null ? RemovalRequest.Part.ALL : RemovalRequest.Part.CONTROL_PLANE,
            Task.EVICTION,
            RemovalRequest.Accepted.NOTHING,
            command.group(2) != null);
    return Task.of(cluster, new Remove(request), looks -> looks.removal(request), () -> {});
  }
}
