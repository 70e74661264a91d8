package io.kubegraft.cli;

import io.kubegraft.cluster.HostFacts;
import io.kubegraft.graft.host.HostRepair;
import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.PackageProxy;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.plan.host.ExistingRole;
import io.kubegraft.plan.host.Expectations;
import io.kubegraft.plan.host.Fitness;
import io.kubegraft.plan.host.FitnessRow;
import io.kubegraft.plan.host.Mend;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InCluster;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.view.CheckText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `kubegraft check`: are these hosts fit to become workers? Looks at each by itself; what depends
/// on a cluster (its API reachable, names and machine-ids unique) is checked by `plan`. A host that
/// is part of a cluster already is told as that ({@link InCluster}).
@Command(
    name = "check",
    description = "Check whether hosts are fit to join. --fix fixes what needs no reboot.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every host is fit, or in service in this cluster",
      "2:--fix can fix everything that is wrong",
      "3:the inventory or the command line is wrong; no host was contacted",
      "5:some hosts are not fit or can't be reached",
      "6:all hosts are not fit or can't be reached"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Can this host of the inventory join?",
      "  kubegraft check -i inventory.ini k8s-node6",
      "  # Fix what can be fixed",
      "  kubegraft check -i inventory.ini --fix k8s-node6",
      "  # A host that is in no inventory yet",
      "  kubegraft check -u ubuntu -b 192.0.2.16"
    })
final class CheckCommand implements Callable<Integer>, InventoryCommand {
  private static final System.Logger LOG = System.getLogger(CheckCommand.class.getName());
  private static final Set<String> AT_REST = Set.of("inactive", "failed", "not-found");

  @Mixin private OptionalInventory inventoryOptions = new OptionalInventory();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Parameters(
      arity = "0..*",
      paramLabel = "HOST",
      description =
          "Names or patterns from the inventory; without -i, names or addresses"
              + " as for ssh. Default: all hosts of the inventory.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--fix",
      description =
          "Fix what needs no reboot, on the named HOSTs. A node that is in"
              + " service is not changed.")
  private boolean fix;

  @Override
  public Operator operator() {
    return inventoryOptions.operator(ssh);
  }

  @Override
  public Integer call() {
    // An inventory lists the cluster's own nodes: "all of them" is no host to mend.
    if (fix && hosts.isEmpty()) {
      throw new InputException(
          "--fix changes hosts: name them", Next.kubegraft("check --fix HOST"));
    }
    Inventory inventory = inventoryOptions.read(hosts);
    List<String> names = inventoryOptions.select(inventory, hosts);
    int forks = ssh.forks();
    Map<String, CheckText.HostCheck> results = new LinkedHashMap<>();
    Map<String, ExistingRole> belongings = new ConcurrentHashMap<>();
    Map<String, ProxyVariables> proxies = new HashMap<>();
    names.forEach(name ->
        proxies.put(name, new ProxyVariables(PackageProxy.of(inventory, name).variables())));
    try (Fleet fleet = ssh.fleet(inventory, names)) {
      fleet
          .each(
              names,
              forks,
              host ->
                  check(
                      host,
                      fix,
                      proxies.getOrDefault(host.name(), ProxyVariables.NONE),
                      belongings))
          .forEach((name, outcome) ->
              results.put(
                  name,
                  switch (outcome) {
                    case Fleet.Outcome.Done<CheckText.HostCheck>(var check) -> check;
                    case Fleet.Outcome.Failed<CheckText.HostCheck>(var problem) ->
                        new CheckText.Unreachable(problem.problem());
                  }));
      if (!belongings.isEmpty()) {
        InCluster clusters = InCluster.of(inventory, fleet, forks, belongings);
        belongings.forEach((name, belonging) ->
            clusters.told(name, belonging).ifPresent(check -> results.put(name, check)));
      }
    }
    output.print(format ->
        switch (format) {
          case TEXT ->
              CheckText.render(
                  results, Views.look(Terminal.Stream.OUT, System.getenv(), operator()));
          case JSON -> CheckText.json(results, operator());
        });
    return exitCode(results);
  }

  /// Whatever goes wrong on one host is that host's result and ends nothing on the others.
  ///
  /// @param belongings gets what the host is in a cluster already
  static CheckText.HostCheck check(
      Host host, boolean fix, ProxyVariables proxy, Map<String, ExistingRole> belongings) {
    try {
      return looked(host, fix, proxy, belongings);
    } catch (RemoteException e) {
      // The fleet turns this into an outcome.
      throw e;
    } catch (StepException e) {
      return new CheckText.Failed(e.problem());
    } catch (ObserveException e) {
      return new CheckText.Failed(e.problem());
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.ERROR, host.name() + ": a bug in kubegraft", e);
      return new CheckText.Failed(
          new Problem(
              Code.DEFECT,
              host.name() + ": a bug in kubegraft: " + e,
              Next.kubegraft("check " + host.name())));
    }
  }

  private static CheckText.HostCheck looked(
      Host host, boolean fix, ProxyVariables proxy, Map<String, ExistingRole> belongings) {
    HostFacts facts = look(host);
    ExistingRole.of(facts).ifPresent(belonging -> belongings.put(host.name(), belonging));
    List<FitnessRow> rows = judge(host, facts);
    List<Mend> mends = Fitness.mends(rows);
    if (!fix || mends.isEmpty()) {
      return new CheckText.Checked(rows, List.of());
    }
    List<String> working = atWork(facts);
    if (!working.isEmpty()) {
      return new CheckText.Checked(
          rows,
          List.of(),
          Optional.of(
              String.join(" and ", working) + "; a node that is in service is not changed"));
    }
    new HostRepair(proxy).mend(host, mends, told(host.name()));
    return new CheckText.Checked(judge(host, look(host)), mends);
  }

  /// What is waited for, once each.
  private static Work.Progress told(String host) {
    Set<String> said = new HashSet<>();
    return (text, _, _) -> {
      if (said.add(text)) {
        System.err.println(host + ": " + text);
      }
    };
  }

  /// What makes the host a node in service. Only what is certainly at rest is not: a kubelet that
  /// keeps failing is `activating`. Where systemd does not tell, none of it can be ruled out.
  private static List<String> atWork(HostFacts facts) {
    return Stream.of("kubelet", "etcd")
        .map(unit -> Map.entry(unit, facts.units().getOrDefault(unit, "unknown")))
        .filter(unit -> !AT_REST.contains(unit.getValue()))
        .map(unit -> unit.getKey() + " is " + unit.getValue())
        .toList();
  }

  private static HostFacts look(Host host) {
    return new HostProbe().look(host, HostProbe.Ask.standard());
  }

  private static List<FitnessRow> judge(Host host, HostFacts facts) {
    return Fitness.judge(facts, Expectations.bare(host.name()));
  }

  private static int exitCode(Map<String, CheckText.HostCheck> results) {
    long bad = results.values().stream().filter(check -> !check.passable()).count();
    if (bad > 0) {
      return bad == results.size() ? ExitCode.FAILED : ExitCode.PARTIAL;
    }
    boolean mendable = results.values().stream().anyMatch(check -> !check.fit());
    return mendable ? ExitCode.CHANGES : ExitCode.OK;
  }
}
