package io.kubegraft.operation.check;

import io.kubegraft.cluster.host.HostFacts;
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
import io.kubegraft.problem.Problem;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.session.HostLogins;
import io.kubegraft.view.CheckText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Looks at hosts, each by itself, and mends them if that is wanted. What depends on a cluster is
/// for a plan to judge. A host that is part of a cluster already is told as that ({@link
/// InCluster}).
public final class Check {
  private static final System.Logger LOG = System.getLogger(Check.class.getName());
  private static final Set<String> AT_REST = Set.of("inactive", "failed", "not-found");

  private Check() {}

  public static Map<String, CheckText.HostCheck> hosts(
      Inventory inventory, HostLogins ssh, List<String> names, boolean fix) {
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
    return results;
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
}
