package io.kubegraft.cli;

import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Trials;
import io.kubegraft.session.Change;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Session;
import java.util.ArrayList;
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
          + " kubeadm, then each node's kubelet, drained where that is necessary.",
      "Shows the plan and asks for confirmation first. etcd, containerd, the pod network and CoreDNS"
          + " stay as they are."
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
      "129, 130, 143:interrupted (the terminal went away, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would be done, with a release that `kubegraft fetch` has downloaded",
      "  kubegraft upgrade --to 1.36 --programs releases -i inventory.ini --plan",
      "  # Do it, also after an interrupted run",
      "  kubegraft upgrade --to 1.36 --programs releases -i inventory.ini"
    })
final class UpgradeCommand implements Callable<Integer>, PlanningCommand {
  @Option(
      names = "--to",
      required = true,
      paramLabel = "VERSION",
      description = "For example 1.36, which is the newest 1.36 in FOLDER, or 1.36.3.")
  private String version = "";

  @Option(
      names = "--programs",
      required = true,
      paramLabel = "FOLDER",
      description =
          "Releases that `kubegraft fetch` has downloaded: one of each minor version on the way.")
  private String folder = "";

  @Option(
      names = {"-l", "--limit"},
      paramLabel = "HOSTS",
      description =
          "Upgrade only these nodes: hosts, groups or patterns, as for Ansible. Control planes go"
              + " first.")
  private Optional<String> limit = Optional.empty();

  @Option(
      names = "--at-once",
      paramLabel = "N",
      defaultValue = "1",
      converter = SshOptions.WholeNumber.class,
      description =
          "How many workers are upgraded at the same time, after one alone and then two (default:"
              + " ${DEFAULT-VALUE}).")
  private int atOnce;

  @Option(
      names = "--check",
      paramLabel = "COMMAND",
      description =
          "Run this here first, and after each node or group of nodes: COMMAND VERSION NODE…; continue"
              + " only if it succeeds.")
  private Optional<String> check = Optional.empty();

  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private RunOptions run = new RunOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();
  @Mixin private DrainOptions draining = new DrainOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--accept-pending",
      description =
          "Continue even if the other nodes have no room for the pods of one that is drained.")
  private boolean acceptPending;

  @Option(
      names = "--accept-daemonset",
      paramLabel = "NAMESPACE/NAME",
      description =
          "Don't wait for this DaemonSet's pod on upgraded nodes. May be given more than once.")
  private List<String> acceptedDaemonSets = List.of();

  @Option(
      names = "--accept-removed-api",
      paramLabel = "GROUP/VERSION",
      description =
          "Continue although clients have used this API, which a version on the way removes. May be"
              + " given more than once.")
  private List<String> acceptedApis = List.of();

  @Override
  public Operator operator() {
    return sources.operator(ssh, limit).changingBy(asTyped());
  }

  private String asTyped() {
    List<String> words =
        new ArrayList<>(
            List.of("upgrade --to", Shell.word(version), "--programs", Shell.word(folder)));
    if (atOnce != 1) {
      words.add("--at-once " + atOnce);
    }
    check.ifPresent(command -> words.add("--check " + Shell.word(command)));
    if (acceptPending) {
      words.add("--accept-pending");
    }
    acceptedDaemonSets.forEach(name -> words.add("--accept-daemonset " + Shell.word(name)));
    acceptedApis.forEach(name -> words.add("--accept-removed-api " + Shell.word(name)));
    words.addAll(draining.words());
    return String.join(" ", words);
  }

  @Override
  public Session open(Runnable ready) {
    request();
    return Session.open(sources.read(), ssh, Scope.Accepted.NOTHING, List.of(), ready);
  }

  private UpgradeRequest request() {
    return new UpgradeRequest(
        WantedVersion.parse(version)
            .orElseThrow(() ->
                new InputException(
                    "`"
                        + version
                        + "` is no released version of Kubernetes, such as 1.36 or 1.36.3",
                    Next.kubegraft("upgrade --to 1.36 --programs " + Shell.word(folder)))),
        folder,
        limit.map(pattern -> Inventories.select(sources.read(), "--limit", List.of(pattern))),
        places(),
        check,
        draining.eviction(),
        acceptPending,
        Set.copyOf(acceptedDaemonSets),
        Set.copyOf(acceptedApis));
  }

  private int places() {
    if (atOnce < 1) {
      throw new InputException(
          "--at-once is " + atOnce + "; it must be 1 or more", Next.words("leave it out"));
    }
    return atOnce;
  }

  @Override
  public Change.Planning planning() {
    return new Upgrading(request(), new Trials());
  }

  @Override
  public Integer call() {
    return doing.carryOut(output, run, this, spec);
  }

  private record Upgrading(UpgradeRequest wanted, Trials trials) implements Change.Planning {
    @Override
    public Session.Planned plan(Session session) {
      return session.upgrading(wanted, trials);
    }

    @Override
    public Session.Planned again(Session session, Session.Planned before) {
      return session.upgrading(wanted, trials);
    }

    @Override
    public Next look() {
      return Next.applyWith("--plan");
    }
  }
}
