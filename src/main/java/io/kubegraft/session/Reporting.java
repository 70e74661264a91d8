package io.kubegraft.session;

import io.kubegraft.diagram.Diagram;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.report.Report;
import io.kubegraft.report.RunContext;
import io.kubegraft.run.RunFolder;
import io.kubegraft.view.cluster.Proof;
import io.kubegraft.view.cluster.ProofText;
import java.io.PrintStream;
import java.util.Optional;
import java.util.function.Supplier;

/// Leaves what a run's report is made from, and the report. Whatever is in its way is said, and
/// changes nothing of how the run goes or ends.
final class Reporting {
  private static final System.Logger LOG = System.getLogger(Reporting.class.getName());

  private final RunFolder folder;
  private final Operator operator;
  private Optional<RunContext> setting = Optional.empty();

  Reporting(RunFolder folder, Operator operator) {
    this.folder = folder;
    this.operator = operator;
  }

  /// What can't be found out any more when the run has begun.
  ///
  /// @param drawn the cluster before the run
  void begin(ClusterSpec spec, Supplier<Diagram> drawn, Plan plan) {
    try {
      Diagram before = drawn.get();
      RunContext begun =
          new RunContext(
              CurrentUser.userAtMachine(),
              operator.options(),
              Version.name(),
              CommandWords.command(),
              Next.apply().inWords(operator),
              before,
              before.after(spec, plan),
              Optional.empty());
      folder.write(RunFolder.SETTING, begun.json());
      setting = Optional.of(begun);
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.WARNING, "the report will have no diagram of the cluster", e);
    }
  }

  /// What the plan could not foresee.
  void seen(Session session) {
    try {
      Diagram after = session.diagram(session.cluster().read());
      setting.ifPresent(begun -> folder.write(RunFolder.SETTING, begun.seen(after).json()));
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.WARNING, "the report will not show the cluster as it is now", e);
    }
  }

  /// @param out where a person looks
  void end(Proof proof, PrintStream out) {
    try {
      folder.write(RunFolder.PROOF, ProofText.json(proof, operator));
      out.println("Report:          " + Report.write(folder.path()));
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.WARNING, "no report", e);
      out.println("Note: this run has no report: " + e.getMessage());
    }
  }
}
