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
      "Replace a CA or a key that has leaked, in rounds: trust both, use the new one, drop the old one.",
      "Stops before the last round. The old one works until --finish, and until then --back returns to it."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the rounds that were asked for are done, or there was nothing to do",
      "2:--plan --detailed-exitcode: there is something to do",
      "3:the inventory or the command line is wrong; no host was contacted",
      "4:refused: nothing was changed",
      "5:some hosts are done, others failed or were left out",
      "6:no host is done",
      "129, 130, 143:interrupted (the terminal went away, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would be changed and restarted",
      "  kubegraft certs rotate ca -i inventory.ini --plan",
      "  # Rounds 1 and 2, also after an interrupted run",
      "  kubegraft certs rotate ca -i inventory.ini",
      "  # When your own kubeconfigs are new",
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
      description = "Round 3: drop the one that is not in use. It can't come back.")
  private boolean finish;

  @Option(names = "--back", description = "Use the old one again. Then --finish drops the new one.")
  private boolean back;

  @Option(
      names = "--without",
      paramLabel = "HOST",
      split = ",",
      description =
          "Let rounds end without these workers. With another CA they are locked out, until a later run with --finish mends them.")
  private List<String> without = new ArrayList<>();

  @Option(
      names = "--accept-old-pods",
      description =
          "With --finish: continue although pods that were not restarted may lose the API.")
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
