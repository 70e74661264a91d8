package io.kubegraft.diagram;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Outage;
import io.kubegraft.cluster.value.NameOrder;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A cluster as it is drawn: every machine, what it does and how it is. A value; making one asks
/// nobody anything.
///
/// ```
/// Diagram now = Diagram.of(spec, state, api.configMaps().kubeProxyServer());
/// Diagram after = now.after(spec, plan);           // with what the plan adds, State.PLANNED
/// String svg = Svg.render(after);                  // or Svg.render(now, after): side by side
/// after = after.with("k8s-node6", State.WORKING);  // a step started; then SERVING or FAILED
/// ```
///
/// {@link Svg} makes one `<svg>` element without an XML header, so that a page can contain it as it
/// is. It carries its own style, for light and dark. In it every machine is a `<g class="machine
/// planned" data-host="k8s-node6">`: a script may change the state's class ({@link State#css}), and
/// the colours follow. Workers that are alike share one machine when there are many; then
/// `data-host` is the first of them. So a page that follows a run should render again after each
/// event, which takes some milliseconds.
///
/// @param caption what it shows: `Now`, `After the plan`
/// @param cluster its name
/// @param version of Kubernetes
/// @param etcd how many vote and how many may fail, in words
public record Diagram(
    String caption,
    String cluster,
    String version,
    String etcd,
    ApiAccess access,
    List<Machine> machines) {
  public Diagram {
    machines =
        machines.stream().sorted(Comparator.comparing(Machine::host, NameOrder.COUNTED)).toList();
  }

  /// The live cluster.
  ///
  /// @param server the URL at which the nodes' kube-proxy asks for the API, where there is one
  public static Diagram of(ClusterSpec spec, ClusterState state, Optional<String> server) {
    return new LiveMachines(spec, state).diagram(server);
  }

  /// What is left to be seen where no API server answers.
  public static Diagram of(ClusterSpec spec, Outage outage) {
    return OutageMachines.diagram(spec, outage);
  }

  /// The same cluster with what a plan adds.
  public Diagram after(ClusterSpec spec, Plan plan) {
    return new PlannedMachines(spec, plan).addedTo(this);
  }

  /// The same with one machine in another state; unchanged if there is none of that name.
  public Diagram with(String host, State state) {
    return with(
        machines.stream()
            .map(machine -> machine.host().equals(host) ? machine.with(state) : machine)
            .toList());
  }

  /// Control planes and etcd members, in the order of their names.
  public List<Group> core() {
    return Group.of(machines.stream().filter(Machine::isCore).toList());
  }

  /// All others. Many that are alike are one group.
  public List<Group> workers() {
    return Group.of(machines.stream().filter(machine -> !machine.isCore()).toList());
  }

  private Diagram with(List<Machine> others) {
    return new Diagram(caption, cluster, version, etcd, access, others);
  }
}
