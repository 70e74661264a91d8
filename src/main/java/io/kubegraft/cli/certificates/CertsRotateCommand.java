package io.kubegraft.cli.certificates;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.Choice;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.DrainOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.operation.certificates.Rotate;
import io.kubegraft.plan.certificates.RotationRequest;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.Request;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `kubegraft certs rotate`: a new CA or key, after a leak.
@Command(
    name = "rotate",
    description = {
      "Replace a CA, the service account key or the encryption key.",
      "Works in three rounds: trust both, use the new one, drop the old one. Stops before"
          + " round 3: the old one works until --finish, and until then --rollback returns to it."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the requested rounds are complete, or there was nothing to do",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:some hosts succeeded, others failed or were skipped",
      "6:no host succeeded",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would be changed and restarted",
      "  kubegraft certs rotate ca -i inventory.ini --plan",
      "  # Run or resume rounds 1 and 2",
      "  kubegraft certs rotate ca -i inventory.ini",
      "  # After you have replaced your own kubeconfigs",
      "  kubegraft certs rotate ca -i inventory.ini --finish"
    })
final class CertsRotateCommand implements Callable<Integer>, PlanningCommand {

  @Parameters(
      paramLabel = "WHAT",
      converter = What.class,
      completionCandidates = Names.class,
      description = "ca, etcd-ca, front-proxy-ca, service-account-key or encryption-key.")
  private Rotated what = Rotated.CA;

  @Option(
      names = "--finish",
      description = "Round 3: drop the one that is not in use. This can't be undone.")
  private boolean finish;

  @Option(
      names = "--rollback",
      description = "Roll back to the old one. --finish then drops the new one.")
  private boolean back;

  @Option(
      names = "--without",
      paramLabel = "HOST",
      split = ",",
      description =
          "Complete rounds without these workers. After a CA rotation they are locked out until"
              + " a later run with --finish updates them.")
  private List<String> without = new ArrayList<>();

  @Option(
      names = "--accept-old-pods",
      description =
          "With --finish: continue although pods that were not restarted may lose access to the API.")
  private boolean acceptOldPods;

  @Mixin private DrainOptions pods = new DrainOptions();
  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private RunOptions run = new RunOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty()).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    RotationRequest wanted =
        new RotationRequest(
            what, back, finish, Set.copyOf(without), pods.eviction(), acceptOldPods);
    return new Request(sources.read(), ssh, pods.policy(), new Rotate(wanted));
  }

  @Override
  public Integer call() {
    CertsCommand.refuseOptionsBefore(spec);
    return doing.carryOut(output, run, this, spec);
  }

  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(Rotated.values()).map(Rotated::id).iterator();
    }
  }

  static final class What extends Choice<Rotated> {
    What() {
      super(Rotated.class);
    }
  }
}
