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
      "Upgrade Kubernetes, with etcd, containerd and CoreDNS.",
      "Goes through each minor version: the control planes one at a time with kubeadm, then each kubelet, drained where necessary. The pod network is not upgraded.",
      "Shows the plan and asks for confirmation first."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success, or there was nothing to do",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:some nodes were upgraded, others failed or were skipped",
      "6:no node was upgraded",
      "7:stopped by --until or --pause; nothing failed",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would be done",
      "  kubegraft upgrade --to 1.36 -i inventory.ini --plan",
      "  # Apply it, or resume an interrupted run",
      "  kubegraft upgrade --to 1.36 -i inventory.ini",
      "  # With artifacts from `kubegraft fetch`, and without upgrading etcd",
      "  kubegraft upgrade --to 1.36 --artifacts releases --keep etcd -i inventory.ini"
    })
public final class UpgradeCommand implements Callable<Integer>, PlanningCommand {
  @Option(
      names = "--to",
      required = true,
      paramLabel = "VERSION",
      description =
          "For example 1.36.3, or 1.36: the newest 1.36, or the one that an unfinished upgrade"
              + " started with.")
  private String version = "";

  @Option(
      names = "--artifacts",
      paramLabel = "DIR",
      description =
          "Use only the releases in this `kubegraft fetch` directory. By default they are"
              + " downloaded to ~/.cache/kubegraft/releases, from the inventory's mirrors if it has"
              + " any.")
  private Optional<String> folder = Optional.empty();

  @Option(
      names = {"-l", "--limit"},
      paramLabel = "HOSTS",
      description =
          "Upgrade only these nodes: hosts, groups or patterns, as for Ansible. Control planes go"
              + " first.")
  private Optional<String> limit = Optional.empty();

  @Option(
      names = "--health-check",
      paramLabel = "COMMAND",
      description =
          "Run this locally before any change, after each version's control planes, and after"
              + " each wave, as COMMAND VERSION NODE…; continue only if it succeeds.")
  private Optional<String> check = Optional.empty();

  @Option(
      names = "--pause",
      description = "Prompt before each further minor version, even with --yes. Needs a terminal.")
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
          "Continue although clients have used this API, which the upgrade removes. Repeatable.")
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
          "--until and --pause can't be used with --stage",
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
                        + "` is not a released Kubernetes version, such as 1.36 or 1.36.3",
                    Next.kubegraft(
                        "upgrade --to 1.36"
                            + folder.map(path -> " --artifacts " + Shell.word(path)).orElse("")))),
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
