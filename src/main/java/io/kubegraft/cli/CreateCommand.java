package io.kubegraft.cli;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.cli.backup.BackupKeyOptions;
import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.ArtifactsOption;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.cli.option.TrialOption;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.UnsupportedVariable;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.operation.create.Create;
import io.kubegraft.operation.fetch.ArtifactSource;
import io.kubegraft.operation.grow.Grow;
import io.kubegraft.operation.grow.WorkerBundles;
import io.kubegraft.plan.create.CreateInput;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Request;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `kubegraft create`: turns blank hosts into a verified cluster.
@Command(
    name = "create",
    description = {
      "Create a cluster on blank hosts, or rebuild one from a backup.",
      "Checks all hosts, starts etcd and the first control plane, installs the pod network, and joins the other nodes as apply does. Refuses if a host is unreachable or has data of another cluster."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the cluster was created, or there was nothing to do",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:partial success: the message shows what remains",
      "6:failed: run it again",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Create it, or resume an interrupted run",
      "  kubegraft create -i inventory.ini",
      "  # Without internet access",
      "  kubegraft create -i inventory.ini --artifacts releases",
      "  # After all control planes were lost",
      "  kubegraft create -i inventory.ini --from-backup backups/FILE.tar.gpg"
    })
final class CreateCommand implements Callable<Integer>, PlanningCommand {
  @Option(
      names = "--from-backup",
      paramLabel = "FILE",
      description = "Rebuild the cluster of this backup, with its CAs, keys, settings and objects.")
  private Optional<Path> backup = Optional.empty();

  @Option(
      names = "--accept-daemonset",
      paramLabel = "NAMESPACE/NAME",
      description = "Don't wait for this DaemonSet's pod on joining nodes. Repeatable.")
  private List<String> acceptedDaemonSets = List.of();

  @Mixin private BackupKeyOptions keys = new BackupKeyOptions();
  @Mixin private ArtifactsOption artifacts = new ArtifactsOption();
  @Mixin private TrialOption trial = new TrialOption();
  @Mixin private RunOptions run = new RunOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();
  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  /// Both parts of the run share it, so a password is asked for once.
  private Optional<Request> request = Optional.empty();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty()).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    request = request.or(() -> Optional.of(read()));
    return request.orElseThrow();
  }

  private Request read() {
    Inventory inventory = sources.read();
    ArtifactSource source = artifacts.source();
    Optional<BackupKey> key = backup.map(keys::toOpen);
    Blueprint blueprint =
        Blueprint.of(
            inventory,
            source.defaultVersion(),
            backup.map(file -> Create.readBackup(file, key.orElseThrow())));
    Scope scope =
        new Scope(
            Optional.empty(),
            Optional.empty(),
            new Scope.Accepted(false, false, Set.copyOf(acceptedDaemonSets), trial.skipped()));
    return new Request(
        inventory,
        ssh,
        WorkloadPolicy.DEFAULT,
        new Create(
            new CreateInput(
                blueprint,
                UnsupportedVariable.in(inventory, blueprint.spec(), blueprint.settings())),
            source,
            key,
            new Grow(scope, Optional.of(new WorkerBundles(inventory, () -> source)))));
  }

  @Override
  public Integer call() {
    if (spec.commandLine().getParseResult().hasMatchedOption("--out")) {
      throw new InputException(
          "the plan can't be saved, because apply never creates a cluster",
          Next.applyWith("--plan -o json").as("prints it for a review"));
    }
    return doing.carryOut(output, run, this, spec);
  }
}
