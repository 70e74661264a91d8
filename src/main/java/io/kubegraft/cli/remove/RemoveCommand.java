package io.kubegraft.cli.remove;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.Choice;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.operation.remove.Remove;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Request;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `kubegraft remove HOST…`: takes nodes out of the cluster. Only what is named is removed.
@Command(
    name = "remove",
    description = {
      "Drain and remove workers, control planes and etcd members.",
      "Also removes their etcd members, updates everything that refers to them, deletes the nodes and cleans the hosts.",
      "Shows the plan and asks for confirmation first."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success, or there was nothing to do",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:some nodes were removed, others failed or were skipped",
      "6:no node was removed",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would be done",
      "  kubegraft remove k8s-node6 -i inventory.ini --plan",
      "  # Remove a host that is dead",
      "  kubegraft remove k8s-node3 --offline -i inventory.ini",
      "  # Turn a control plane into a worker",
      "  kubegraft remove k8s-node3 --role control-plane -i inventory.ini",
    })
public final class RemoveCommand implements Callable<Integer>, PlanningCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "HOST",
      description = "Inventory hosts, node names, or the names of etcd members that have neither.")
  private List<String> hosts = List.of();

  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private RunOptions run = new RunOptions();

  @Option(
      names = "--role",
      paramLabel = "all|control-plane|etcd",
      defaultValue = "all",
      converter = PartConverter.class,
      description =
          "Remove only one role; the node and its pods stay. control-plane makes it a worker, and includes a stacked etcd member (default: all).")
  private RemovalRequest.Part part = RemovalRequest.Part.ALL;

  @Mixin private LeavingOptions leaving = new LeavingOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--accept-pending",
      description = "Continue even if the other nodes have no capacity for the pods.")
  private boolean acceptPending;

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty()).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    Remove remove = new Remove(leaving.leavers(hosts, part, acceptPending));
    if (remove.request().demotes() && remove.request().offline()) {
      throw new InputException(
          "--role control-plane can't be used with --offline: a dead host can't become a worker",
          Next.kubegraft("remove " + Shell.words(hosts) + " --offline")
              .as("removes the whole node"));
    }
    return new Request(sources.read(), ssh, leaving.policy(), remove);
  }

  @Override
  public Integer call() {
    return leaving.carryOut(output, run, this, spec);
  }

  /// Accepts the values of `--role` in any case.
  static final class PartConverter extends Choice<RemovalRequest.Part> {
    PartConverter() {
      super(RemovalRequest.Part.class);
    }
  }
}
