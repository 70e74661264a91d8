package io.kubegraft.cli.host;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.DrainOptions;
import io.kubegraft.cli.option.Inventories;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.cli.option.TrialOption;
import io.kubegraft.cli.option.TurnOptions;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.reboot.Reboot;
import io.kubegraft.plan.reboot.RebootRequest;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Request;
import io.kubegraft.session.Stops;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `kubegraft reboot`: hosts are patched and rebooted in waves.
@Command(
    name = "reboot",
    description = {
      "Drain, patch and reboot hosts in waves.",
      "Control planes and etcd members reboot one at a time. The first host that does not come back stops the run.",
      "Shows the plan and asks for confirmation first."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success, or there was nothing to do",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:some hosts succeeded, others failed or were skipped",
      "6:no host succeeded",
      "7:stopped by --until; nothing failed",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show which hosts require a reboot, and their order",
      "  kubegraft reboot --if-required -i inventory.ini --plan",
      "  # Patch the workers, three at a time",
      "  kubegraft reboot kube_node --run 'apt -y upgrade' --max-unavailable 3 -i hosts.ini"
    })
public final class RebootCommand implements Callable<Integer>, PlanningCommand {
  private static final Pattern REBOOTS =
      Pattern.compile(
          "(?m)(^|[;&|(]|\\b(then|else|sudo|systemctl) )\\s*(/\\S*/)?(reboot|shutdown|poweroff)($|[\\s;&|)])");

  @Parameters(
      paramLabel = "HOST",
      arity = "0..*",
      description =
          "Hosts, groups or patterns, as for Ansible (default: all nodes and etcd members).")
  private List<String> hosts = List.of();

  @Option(
      names = "--if-required",
      description =
          "Reboot only hosts whose packages require it. With --run, this is checked after the command.")
  private boolean ifRequired;

  @Option(
      names = "--run",
      paramLabel = "COMMAND",
      description =
          "Run this as root on each host after it is drained; continue only if it succeeds.")
  private Optional<String> command = Optional.empty();

  @Option(
      names = "--run-timeout",
      paramLabel = "SECONDS",
      defaultValue = "3600",
      converter = SshOptions.WholeNumber.class,
      description =
          "How long to wait for that command; it is never killed (default: ${DEFAULT-VALUE}).")
  private int runSeconds;

  @Option(
      names = "--boot-timeout",
      paramLabel = "SECONDS",
      defaultValue = "1200",
      converter = SshOptions.WholeNumber.class,
      description = "How long a host may take to be back in service (default: ${DEFAULT-VALUE}).")
  private int bootSeconds;

  @Option(
      names = "--health-check",
      paramLabel = "COMMAND",
      description =
          "Run this locally before any change and after each wave, as COMMAND VERSION NODE…;"
              + " continue only if it succeeds.")
  private Optional<String> check = Optional.empty();

  @Option(
      names = "--accept-outage",
      description =
          "Also reboot a host whose reboot makes the API unavailable: the only control plane,"
              + " the only one behind the endpoint, or one of fewer than three etcd members.")
  private boolean acceptOutage;

  @Mixin private TurnOptions turns = new TurnOptions();
  @Mixin private DrainOptions draining = new DrainOptions();
  @Mixin private TrialOption trial = new TrialOption();
  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private RunOptions run = new RunOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty()).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    if (command.filter(String::isBlank).isPresent()) {
      throw new InputException("--run has no command", Next.words("give it one, or omit it"));
    }
    if (command.filter(REBOOTS.asPredicate()).isPresent()) {
      throw new InputException(
          "the --run command must not reboot the host: kubegraft does that afterwards, when it"
              + " is safe for the cluster",
          Next.words(
              "remove that part; --if-required reboots only hosts whose packages require it"));
    }
    Stops stops =
        new Stops(
            Optional.empty(),
            turns.end(),
            _ -> Next.kubegraft(CommandLineText.planned(spec, "--until")).as(turns.continues()));
    Inventory inventory = sources.read();
    return new Request(
        inventory,
        ssh,
        draining.policy(),
        new Reboot(
            new RebootRequest(
                Optional.of(hosts)
                    .filter(it -> !it.isEmpty())
                    .map(it -> Inventories.select(inventory, "", it)),
                ifRequired,
                command.map(it ->
                    new RebootAction.Run(it, TurnOptions.positive("--run-timeout", runSeconds))),
                TurnOptions.positive("--boot-timeout", bootSeconds),
                turns.atOnce(),
                check,
                draining.eviction(),
                turns.acceptsPending(),
                acceptOutage,
                turns.daemonSets(),
                trial.skipped()),
            stops));
  }

  @Override
  public Integer call() {
    return doing.carryOut(output, run, this, spec);
  }
}
