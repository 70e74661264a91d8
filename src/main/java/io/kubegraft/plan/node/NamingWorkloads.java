package io.kubegraft.plan.node;

import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.rolling.Dependents.Setting;
import io.kubegraft.cluster.rolling.Dependents.Workload;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.node.Mentions.Mention;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.NetworkStore;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Workloads whose settings lead to a host that leaves, as those of a pod network that asks the
/// first control plane. They are their owners' to change, often by Helm or an operator.
public final class NamingWorkloads {
  private final BeforeAndAfter change;
  private final boolean accepted;
  private final List<Found> found;

  private record Found(Setting setting, Mention mention) {
    Workload workload() {
      return setting.workload();
    }

    String inWords() {
      return "%s %s: %s in %s%s"
          .formatted(
              workload().kind(),
              workload().fullName(),
              mention.inWords(),
              setting.key().isEmpty() ? "its command" : setting.key(),
              setting.configMap().map(name -> " of ConfigMap " + name).orElse(""));
    }
  }

  public NamingWorkloads(BeforeAndAfter change, List<Setting> settings, RemovalRequest leavers) {
    this.change = change;
    this.accepted = leavers.accepted().references();
    Mentions mentions = new Mentions(change.going(), change.before());
    Set<String> takenOver = leavers.takenOver(change.spec());
    this.found =
        leavers.comesBack(change.spec())
            ? List.of()
            : settings.stream()
                .filter(setting -> !isKubeProxysServer(setting) && stays(setting.workload()))
                .flatMap(setting -> mentions.in(setting).stream().map(it -> new Found(setting, it)))
                .filter(it ->
                    leavers.demotes() ? isOfEtcd(it.mention()) || isOfApi(it) : ends(it.mention()))
                .filter(it ->
                    !(isOfEtcd(it.mention())
                        && NetworkStore.updates(change.before(), it.workload().fullName())))
                .filter(it -> !takenOver.contains(Addresses.canonical(it.mention().word())))
                .sorted(Comparator.comparing(Found::inWords))
                .toList();
  }

  /// That has a refusal of its own, which can't be accepted.
  private static boolean isKubeProxysServer(Setting setting) {
    return setting.workload().namespace().equals("kube-system")
        && setting.configMap().equals(Optional.of("kube-proxy"))
        && setting.key().equals("kubeconfig.conf");
  }

  /// A DaemonSet that runs only on nodes that leave ends with them.
  private boolean stays(Workload workload) {
    return !workload.kind().equals("DaemonSet")
        || change.before().daemonSets().stream()
            .filter(set -> set.fullName().equals(workload.fullName()))
            .allMatch(this::runsAfterwards);
  }

  private boolean runsAfterwards(DaemonSet set) {
    return change.after().nodes().stream().anyMatch(set::wants);
  }

  /// Where only a host's member of etcd leaves, only its port does.
  private boolean ends(Mention mention) {
    return mention.host().node().isPresent() || isOfEtcd(mention);
  }

  private boolean isOfApi(Found found) {
    return found.setting().key().equals("KUBERNETES_SERVICE_HOST")
        || change.before().api().servers().stream()
            .anyMatch(server ->
                found.mention().port().equals(Optional.of(String.valueOf(server.port()))));
  }

  private static boolean isOfEtcd(Mention mention) {
    return mention.host().member().stream()
        .flatMap(member -> member.clientUrls().stream())
        .anyMatch(url -> mention.port().filter(port -> url.endsWith(":" + port)).isPresent());
  }

  public Optional<Refusal> refusal() {
    if (found.isEmpty() || accepted) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.STILL_NEEDED,
            "workloads refer to %s, and would keep connecting there after the removal:%s"
                .formatted(
                    hosts(), Many.lines(found.stream().map(Found::inWords).distinct().toList())),
            edits()
                .then(
                    Next.words(
                        "if Helm, an operator or Kubespray manages this, change it there, too"))
                .thenApply()
                .then(
                    Next.applyWith("--accept-references")
                        .as("alternatively, if these workloads don't need it"))));
  }

  /// Pods read a changed ConfigMap when they start.
  private Next edits() {
    List<Found> shown = found.stream().limit(Many.LINES).toList();
    return Next.all(shown.stream().map(this::edit))
        .then(
            Next.all(
                shown.stream()
                    .filter(it -> it.setting().configMap().isPresent())
                    .map(
                        it -> kubectl(it.workload(), "rollout restart " + object(it.workload())))));
  }

  private Next edit(Found it) {
    Optional<String> map = it.setting().configMap().map(name -> "configmap " + Shell.word(name));
    String server = Endpoint.forJoining(change.spec(), change.after());
    if (it.setting().key().equals("KUBERNETES_SERVICE_HOST")) {
      String host = HostPort.host(server);
      String port = HostPort.port(server);
      String patch =
          "{\"data\":{\"KUBERNETES_SERVICE_HOST\":\"%s\",\"KUBERNETES_SERVICE_PORT\":\"%s\"}}"
              .formatted(host, port);
      return kubectl(
          it.workload(),
          map.map(name -> "patch " + name + " --type=merge -p " + Shell.quote(patch))
              .orElseGet(() ->
                  "set env %s KUBERNETES_SERVICE_HOST=%s KUBERNETES_SERVICE_PORT=%s"
                      .formatted(object(it.workload()), Shell.word(host), Shell.word(port))));
    }
    return kubectl(it.workload(), "edit " + map.orElseGet(() -> object(it.workload())))
        .as(
            isOfEtcd(it.mention())
                ? "the remaining members: " + String.join(",", EtcdHosts.clientUrls(change.after()))
                : it.mention().port().equals(Optional.of(HostPort.port(server)))
                    ? "the API is also at " + server
                    : "name a remaining host");
  }

  private static String object(Workload workload) {
    return workload.kind().toLowerCase(Locale.ROOT) + " " + Shell.word(workload.name());
  }

  private static Next kubectl(Workload workload, String words) {
    return Next.kubectl("-n " + Shell.word(workload.namespace()) + " " + words);
  }

  public Optional<Note> note() {
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "these still refer to %s: %s"
                    .formatted(
                        hosts(),
                        names(
                            found.stream()
                                .map(it ->
                                    it.workload().kind() + " " + it.workload().fullName())))));
  }

  private String hosts() {
    return names(found.stream().map(it -> it.mention().host().host()));
  }

  private static String names(Stream<String> all) {
    return Many.names(all.distinct().sorted().toList());
  }
}
