package io.kubegraft.graft.host;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.plan.host.Expectations;
import io.kubegraft.plan.host.Fitness;
import io.kubegraft.plan.host.FitnessRow;
import io.kubegraft.plan.host.Mend;
import io.kubegraft.plan.step.Action.Prepare;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The guard before anything is put on a host: looks at it afresh, judges it by the rules that the
/// plan was made with, stops if it is unfit, and mends what can be mended.
///
/// It mends what it finds now, not what the plan found: the list in the plan says what to expect.
public final class Preparation implements Work {
  private static final int FEW = 3;

  private final Host host;
  private final Prepare action;
  private final ProxyVariables proxy;
  private List<Mend> mends = List.of();

  public Preparation(Host host, Prepare action, ProxyVariables proxy) {
    this.proxy = proxy;
    this.host = host;
    this.action = action;
  }

  @Override
  public boolean check() {
    mends = Fitness.mends(judged());
    return mends.isEmpty();
  }

  @Override
  public String act(Progress progress) {
    progress.at("fixing");
    Optional<String> inVain = new HostRepair(proxy).mend(host, mends, progress);
    return inWords() + inVain.map(what -> Mend.TryPackages.IN_VAIN + what).orElse("");
  }

  /// The plan has listed most of it already.
  private String inWords() {
    List<Mend> more =
        mends.size() <= FEW
            ? mends
            : mends.stream().filter(mend -> !action.mends().contains(mend)).toList();
    String listed = more.stream().map(Mend::inWords).collect(Collectors.joining("; "));
    int planned = mends.size() - more.size();
    return planned == 0
        ? listed
        : planned + " fixes as planned" + (more.isEmpty() ? "" : ", and also: " + listed);
  }

  @Override
  public void verify(Progress progress) {
    List<Mend> left =
        Fitness.mends(judged()).stream().filter(it -> !(it instanceof Mend.TryPackages)).toList();
    if (!left.isEmpty()) {
      throw new StepException(
          Code.MEND_FAILED,
          host.name()
              + ": still not fixed: "
              + left.stream().map(Mend::inWords).collect(Collectors.joining("; ")),
          Next.kubegraft("check " + host.name()));
    }
  }

  /// Throws if anything about the host can't be mended.
  private List<FitnessRow> judged() {
    Expectations expectations = action.expectations();
    HostProbe.Ask ask =
        HostProbe.Ask.standard()
            .reaching(
                expectations
                    .cluster()
                    .filter(Expectations.Cluster::exists)
                    .map(it -> List.of(it.asked()))
                    .orElse(List.of()))
            .having(expectations.donor().stream().flatMap(donor -> donor.paths().stream()).toList())
            .withSysctls(
                expectations.donor().map(Expectations.Donor::additionalSysctls).orElse(Set.of()))
            .withPackages(expectations.setup().extraPackages())
            .roomIn(
                expectations.donor().stream().flatMap(donor -> donor.folders().stream()).toList());
    HostFacts facts = new HostProbe().look(host, ask);
    List<FitnessRow> rows = Fitness.judge(facts, action.expectations());
    List<FitnessRow> unfit = Fitness.unfit(rows);
    if (!unfit.isEmpty()) {
      throw new StepException(
          unfit.getFirst().code().orElse(Code.HOST_UNKNOWN),
          host.name()
              + " failed the preflight checks:\n"
              + unfit.stream().map(FitnessRow::inWords).collect(Collectors.joining("\n")),
          Next.all(unfit.stream().map(FitnessRow::next)).thenApply());
    }
    return rows;
  }
}
