package io.kubegraft.cli.upgrade;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.DrainOptions;
import io.kubegraft.cli.option.Inventories;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.cli.option.StageOption;
import io.kubegraft.cli.option.TrialOption;
import io.kubegraft.cli.option.TurnOptions;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.upgrade.ReleaseCache;
import io.kubegraft.operation.upgrade.UpgradeCluster;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Request;
import io.kubegraft.session.Stops;
import io.kubegraft.view.plan.PlanSummary;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `kubegraft upgrade --to VERSION`: every node to another version of Kubernetes.
@Command(
    name = "upgrade",
    description = {
      "Upgrade Kubernetes, over several minor versions if need be: control planes one by one with"
          + " kubeadm, then each node's kubelet, drained where that is necessary. With another minor"
          + " version etcd, containerd, runc and CoreDNS go along; the pod network stays as it is.",
      "Shows the plan and asks for confirmation first."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:everything is done, or there was nothing to do",
      "2:--plan --detailed-exitcode: there is something to do",
      "3:the inventory or the command line is wrong; no host was contacted",
      "4:refused: nothing was changed",
      "5:some nodes are upgraded, others failed or were left out",
      "6:no node is upgraded",
      "7:stopped by --until or --pause; nothing has failed",
      "129, 130, 143:interrupted (the terminal went away, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would be done",
      "  kubegraft upgrade --to 1.36 -i inventory.ini --plan",
      "  # Do it, also after an interrupted run",
      "  kubegraft upgrade --to 1.36 -i inventory.ini",
      "  # With releases that `kubegraft fetch` has downloaded, and etcd as it is",
      "  kubegraft upgrade --to 1.36 --programs releases --keep etcd -i inventory.ini"
    })
public final class UpgradeCommand implements Callable<Integer>, PlanningCommand {
  @Option(
      names = "--to",
      required = true,
      paramLabel = "VERSION",
      description =
          "For example 1.36.3, or 1.36: the newest 1.36, or the one with which this upgrade began.")
  private String version = "";

  @Option(
      names = "--programs",
      paramLabel = "FOLDER",
      description =
          "Take releases only from this folder of `kubegraft fetch`. Without it they are downloaded"
              + " to ~/.cache/kubegraft/releases, from the inventory's mirrors if it names any.")
  private Optional<String> folder = Optional.empty();

  @Option(
      names = {"-l", "--limit"},
      paramLabel = "HOSTS",
      description =
          "Upgrade only these nodes: hosts, groups or patterns, as for Ansible. Control planes go"
              + " first.")
  private Optional<String> limit = Optional.empty();

  @Option(
      names = "--check",
      paramLabel = "COMMAND",
      description =
          "Run this here before anything is changed, after each version's control planes, and after"
              + " each node or group of nodes: COMMAND VERSION NODE…; continue only if it succeeds.")
  private Optional<String> check = Optional.empty();

  @Option(
      names = "--pause",
      description =
          "Ask before each further version on the way, also with --yes. Needs a terminal.")
  private boolean pause;

  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private TrialOption trial = new TrialOption();
  @Mixin private StageOption stage = new StageOption();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private RunOptions run = new RunOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();
  @Mixin private TurnOptions turns = new TurnOptions();
  @Mixin private DrainOptions draining = new DrainOptions();
  @Mixin private CompanionOptions beside = new CompanionOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--accept-removed-api",
      paramLabel = "GROUP/VERSION",
      description =
          "Continue although clients have used this API, which a version on the way removes. May be"
              + " given more than once.")
  private List<String> acceptedApis = List.of();

  @Override
  public Operator operator() {
    return sources.operator(ssh, limit).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    UpgradeRequest wanted = wanted();
    Stops stops = stops();
    if (stage.isWanted() && (pause || stops.until().isPresent())) {
      throw new InputException(
          "--until and --pause are for the real run, not for --stage",
          Next.kubegraft(CommandLineText.planned(spec, "--until", "--pause")));
    }
    Inventory inventory = sources.read();
    return new Request(
        inventory,
        ssh,
        draining.policy(),
        stage.of(
            new UpgradeCluster(wanted, Optional.of(inventory).filter(_ -> folder.isEmpty()), stops),
            this));
  }

  private Stops stops() {
    return new Stops(
        Optional.of(Next.kubegraft(CommandLineText.planned(spec, "--pause"))).filter(_ -> pause),
        turns.end(),
        this::goesOn);
  }

  /// With the patch release of this plan, whatever is published until then.
  private Next goesOn(Plan plan) {
    String to = PlanSummary.of(plan).kubernetes().map(it -> it.substring(1)).orElse(version);
    return Next.kubegraft(CommandLineText.planned(spec, "--to", "--until") + " --to " + to)
        .as(turns.continues());
  }

  private UpgradeRequest wanted() {
    return new UpgradeRequest(
        WantedVersion.parse(version)
            .orElseThrow(() ->
                new InputException(
                    "`"
                        + version
                        + "` is no released version of Kubernetes, such as 1.36 or 1.36.3",
                    Next.kubegraft(
                        "upgrade --to 1.36"
                            + folder.map(path -> " --programs " + Shell.word(path)).orElse("")))),
        folder.orElseGet(() -> ReleaseCache.folder(System.getenv()).toString()),
        beside.companions(),
        limit.map(pattern -> Inventories.select(sources.read(), "--limit", List.of(pattern))),
        turns.atOnce(),
        check,
        pause,
        draining.eviction(),
        turns.acceptsPending(),
        turns.daemonSets(),
        Set.copyOf(acceptedApis),
        trial.skipped());
  }

  @Override
  public Integer call() {
    return doing.carryOut(output, run, this, spec);
  }
}
