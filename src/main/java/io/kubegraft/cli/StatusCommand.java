package io.kubegraft.cli;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.ShownInventory;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.host.NodeHealthProbe;
import io.kubegraft.plan.grow.NodeDiagnosis;
import io.kubegraft.problem.Operator;
import io.kubegraft.run.SharedSurvey;
import io.kubegraft.run.SiblingSurvey;
import io.kubegraft.session.DownException;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.session.Session;
import io.kubegraft.session.StageSurvey;
import io.kubegraft.session.StatusReading;
import io.kubegraft.session.StoreSurvey;
import io.kubegraft.view.cluster.StatusJson;
import io.kubegraft.view.cluster.StatusText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `kubegraft status`: the live cluster, and where the inventory differs from it.
@Command(
    name = "status",
    description = "Show the health of control planes, etcd and nodes, and drift.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all API servers, etcd and all nodes are healthy, and nothing is unfinished (drift"
          + " does not affect the exit code)",
      "3:invalid inventory or command line; no host was contacted",
      "4:the cluster can't be read, or something is unhealthy or unfinished"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # API servers, etcd, nodes, and drift",
      "  kubegraft status -i inventory.ini",
      "  # Also check the files on every host",
      "  kubegraft status -i inventory.ini --deep"
    })
final class StatusCommand implements Callable<Integer>, InventoryCommand {
  @Mixin private ShownInventory inventory = new ShownInventory();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--deep",
      description =
          "Also log in to every host and check its files: local proxy, kubelet.conf, etcd.env,"
              + " certificates. Compare nodes of the same role, and the data of the etcd members.")
  private boolean deep;

  @Override
  public Operator operator() {
    return inventory.operator(ssh);
  }

  @Override
  public Integer call() {
    try (Session session = Session.look(inventory.read(), ssh)) {
      return show(session);
    } catch (DownException down) {
      if (output.format() == Views.Format.TEXT) {
        throw down;
      }
      output.print(_ -> StatusJson.outage(down.outage(), down.advice(), operator(), Instant.now()));
      return ExitCode.REFUSED;
    }
  }

  private Integer show(Session session) {
    ClusterState state = session.cluster().read();
    Map<String, Derived.OnHost> hosts = hosts(session);
    List<HostSpec> seen =
        session.spec().hosts().stream()
            .filter(host -> hosts.get(host.name()) instanceof Derived.OnHost.Files)
            .toList();
    StatusText.Status status =
        StatusReading.of(session, state, hosts)
            .with(
                SiblingSurvey.inService(session.fleet(), seen, state, session.forks()),
                StoreSurvey.of(session, state, deep),
                StageSurvey.of(session, state, seen.stream().map(HostSpec::name).toList()),
                diagnoses(session, state));
    output.print(format ->
        switch (format) {
          case TEXT ->
              StatusText.render(
                  status, Views.look(Terminal.Stream.OUT, System.getenv(), operator()));
          case JSON -> StatusJson.render(status);
        });
    return status.isHealthy() ? ExitCode.OK : ExitCode.REFUSED;
  }

  /// One short round of logins: such hosts are often powered off, and `status` must stay quick.
  private static List<NodeDiagnosis> diagnoses(Session session, ClusterState state) {
    List<String> hosts =
        NodeDiagnosis.candidates(session.spec(), state).stream().limit(session.forks()).toList();
    return NodeDiagnosis.all(
        session.spec(),
        state,
        NodeHealthProbe.survey(session.fleet(), hosts, session.forks(), Duration.ofMillis(2500)));
  }

  /// Every host of the inventory that has a role, if it is asked for.
  private Map<String, Derived.OnHost> hosts(Session session) {
    if (!deep) {
      return Map.of();
    }
    return SharedSurvey.files(
        session.fleet(), Set.copyOf(session.spec().namesWithRole()), session.forks());
  }
}
