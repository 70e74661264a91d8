package io.kubegraft.operation.reconfigure;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.graft.reconfigure.HostReconfiguration;
import io.kubegraft.graft.reconfigure.MapReconfiguration;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.Settings;
import io.kubegraft.observe.DerivedReader;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.observe.host.ConfigProbe;
import io.kubegraft.observe.host.DnsProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.EtcdEndpoints;
import io.kubegraft.plan.reconfigure.KubeletCertificates;
import io.kubegraft.plan.reconfigure.ReconfigureFindings;
import io.kubegraft.plan.reconfigure.ReconfigurePlan;
import io.kubegraft.plan.reconfigure.ReconfigureRequest;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.settings.HostSettings;
import io.kubegraft.plan.settings.SettingsDiff;
import io.kubegraft.plan.settings.SettingsDiff.OfHost;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.problem.Problem;
import io.kubegraft.remote.Host;
import io.kubegraft.run.Settling;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.DesiredValues;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.EditRules;
import io.kubegraft.settings.KubeletConfigz;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the settings of all hosts with the inventory, and has the hosts judge the edits.
public record ReconfigureCluster(ReconfigureRequest request)
    implements ClusterOperation<ReconfigureFindings> {
  /// @throws InventoryException if a selected variable is malformed, or only Ansible can resolve it
  public List<DesiredValue> desired(HostSpec host) {
    return request.scope().rollback()
        ? List.of()
        : DesiredValues.of(
            Settings.ofHost(
                request.inventory(),
                host.name(),
                (setting, problem) -> {
                  if (request.scope().covers(setting) && concerns(setting, host)) {
                    throw problem;
                  }
                }),
            host);
  }

  /// A variable of the control plane may refer to others that workers lack.
  private static boolean concerns(Setting setting, HostSpec host) {
    return host.is(Role.CONTROL_PLANE)
        || switch (setting.place()) {
          case SYSCTL -> true;
          case ETCD -> host.is(Role.ETCD);
          default ->
              host.isNode() && (setting.isPerNode() || setting == Setting.KUBE_FEATURE_GATES);
        };
  }

  @Override
  public ReconfigureFindings survey(Session session) {
    return survey(session, true);
  }

  /// Each step asks its host's binary again.
  @Override
  public ReconfigureFindings surveyAgain(Session session, ReconfigureFindings before) {
    return survey(session, false);
  }

  private ReconfigureFindings survey(Session session, boolean validate) {
    KubeApi api = session.cluster().api();
    Settling settling = session.settling();
    ClusterState first = settling.look(session.cluster()::read);
    List<String> names =
        HostSettings.all(session.spec(), first, _ -> List.of()).stream()
            .map(HostSettings::name)
            .toList();
    HostAnswers<HostConfig> answers =
        Answered.of(
            session.fleet(),
            names,
            session.forks(),
            // After a killed run, a host's timer rolls its change back within a minute.
            host -> settling.look(() -> ConfigProbe.read(host), config -> !config.unconfirmed()));
    ClusterState state =
        settling.hasWaited()
            ? settling.look(
                session.cluster()::read,
                it ->
                    it.etcd().health().isHealthy()
                        && it.api().servers().stream()
                            .allMatch(server -> server.ready().isHealthy()))
            : first;
    SettingsDiff.Sources sources =
        new SettingsDiff.Sources(
            HostSettings.all(session.spec(), state, this::desired),
            answers.read(),
            MapReconfiguration.read(api, Store.configMaps()));

    Map<String, List<String>> paths = SettingsDiff.missingPaths(sources);
    HostAnswers<Map<String, String>> more =
        Answered.of(
            session.fleet(),
            List.copyOf(paths.keySet()),
            session.forks(),
            host -> ConfigProbe.read(host, paths.getOrDefault(host.name(), List.of())));
    answers.unread().putAll(more.unread());
    answers.read().keySet().removeAll(more.unread().keySet());
    answers.read().replaceAll((host, config) -> more.on(host).map(config::with).orElse(config));

    SettingsDiff diff = SettingsDiff.of(sources, request.scope());
    List<OfHost> changing = ReconfigurePlan.changing(diff, request.scope());
    List<String> drained =
        changing.stream()
            .filter(ReconfigurePlan::needsDrain)
            .map(it -> it.settings().host().nodeName())
            .toList();
    return new ReconfigureFindings(
        state,
        diff,
        sources.configMaps(),
        answers.unread(),
        MapReconfiguration.unloaded(api),
        missingSans(session, state, changing),
        validate
            ? Stream.of(
                    rejections(session, changing, diff.change()),
                    KubeletCertificates.rejection(
                        state.nodes(), changing, node -> configz(api, node))
                        .stream(),
                    badUpstreams(session, state, diff))
                .flatMap(it -> it)
                .toList()
            : List.of(),
        drained.isEmpty()
            ? new Occupancy(List.of(), Map.of(), List.of())
            : api.pods().read(drained, _ -> true));
  }

  private Map<String, List<String>> missingSans(
      Session session, ClusterState state, List<OfHost> hosts) {
    List<HostSettings> wanting =
        hosts.stream()
            .map(OfHost::settings)
            .filter(it -> it.desired(Subject.SANS).stream().anyMatch(request.scope()::covers))
            .toList();
    if (wanting.isEmpty()) {
      return Map.of();
    }
    Derived served =
        DerivedReader.read(session.cluster(), state, Map.of(), session.spec().nodeNames());
    return wanting.stream()
        .collect(
            Collectors.toMap(
                HostSettings::name,
                host ->
                    EtcdEndpoints.lacking(
                        host.desired(Subject.SANS).stream().map(DesiredValue::key).toList(),
                        Optional.ofNullable(served.apiServers().get(host.host().nodeName()))
                            .flatMap(Derived.Answer::certificate)
                            .map(it -> List.copyOf(it.sans()))
                            .orElse(List.of()))));
  }

  private static Optional<KubeletConfigz> configz(KubeApi api, String node) {
    try {
      return Optional.of(new KubeletConfigz(api.settingsApi().configz(node)))
          .filter(it -> it.config().isObject());
    } catch (KubernetesClientException | IllegalArgumentException _) {
      // A kubelet that the API server can't reach has nothing to lose.
      return Optional.empty();
    }
  }

  private static Stream<String> rejections(Session session, List<OfHost> hosts, String change) {
    Map<String, OfHost> changed =
        hosts.stream()
            .filter(it -> !it.edits().isEmpty())
            .collect(Collectors.toMap(OfHost::name, it -> it));
    Map<List<Edit>, String> firstKubelet = new HashMap<>();
    hosts.forEach(it -> firstKubelet.putIfAbsent(it.edits(Subject.KUBELET), it.name()));
    HostAnswers<List<String>> answers =
        Answered.of(
            session.fleet(),
            List.copyOf(changed.keySet()),
            session.forks(),
            host -> {
              OfHost own = Objects.requireNonNull(changed.get(host.name()));
              return Stream.of(Subject.values())
                  .map(own::edits)
                  .filter(edits -> !edits.isEmpty())
                  .flatMap(edits ->
                      new HostReconfiguration(
                              session.cluster(),
                              host,
                              new Reconfigure(
                                  Store.HOST,
                                  own.settings().host().nodeName(),
                                  edits,
                                  change,
                                  Reconfigure.Mode.LIVE),
                              own.config())
                              .rejection(
                                  firstKubelet.getOrDefault(edits, own.name()).equals(own.name()))
                              .stream())
                  .toList();
            });
    return Stream.concat(
        answers.read().values().stream().flatMap(List::stream),
        answers.unread().values().stream().map(Problem::what));
  }

  /// All DNS pods reload at about the same time, so this check takes the place of a canary.
  private static Stream<String> badUpstreams(
      Session session, ClusterState state, SettingsDiff diff) {
    Host from = session.cluster().coordinator();
    return diff.shared().values().stream()
        .flatMap(List::stream)
        .filter(it -> it.to().subject() == Subject.DNS && !it.to().isMetBy(it.original()))
        .flatMap(it -> Stream.of(it.to().value().orElseThrow().split(" ")))
        .distinct()
        .flatMap(server -> {
          boolean hasPort = server.matches("([^:]+|\\[.*]):\\d{1,5}");
          String address = hasPort ? HostPort.host(server) : server;
          return EditRules.badUpstream(address, state.settings().serviceSubnet().orElse(""))
              .or(() ->
                  Optional.of("does not respond to a query from " + from.name() + " over TCP")
                      .filter(_ ->
                          !DnsProbe.responds(
                              from,
                              address,
                              hasPort ? Integer.parseInt(HostPort.port(server)) : 53)))
              .map(why -> "upstream_dns_servers: " + server + " " + why)
              .stream();
        });
  }

  @Override
  public Plan plan(ClusterSpec spec, ReconfigureFindings found) {
    return ReconfigurePlan.of(spec, found, request);
  }

  @Override
  public ClusterState state(ReconfigureFindings found) {
    return found.state();
  }

  @Override
  public boolean waitsForRestarts() {
    return true;
  }
}
