package io.kubegraft.plan.reconfigure;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.Settings;
import io.kubegraft.plan.settings.HostSettings;
import io.kubegraft.plan.settings.SettingsDiff;
import io.kubegraft.plan.settings.SettingsScope;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a run leaves as it is, although the inventory might suggest otherwise.
record ReconfigureNotes(ReconfigureFindings found, ReconfigureRequest request) {
  private static final Pattern OF_A_COMPONENT =
      Pattern.compile(
          "(kubelet|kube_(api|apiserver|controller|scheduler|proxy|encrypt|vip|webhook)|containerd|etcd|tls|audit|eviction|authorization)_\\w+|\\w+_reserved|enable_nodelocaldns\\w*|https?_proxy|kubeadm_patches|kube_network_node_prefix");
  private static final Pattern READ_ELSEWHERE =
      Pattern.compile(
          "\\w+_(version|checksums?)|kube_proxy_mode|kubelet_cgroup_driver|etcd_(member_name|(access_)?address|deployment_type)|kube_apiserver_ip");

  List<Note> all() {
    List<SettingsDiff.OfHost> hosts = found.diff().hosts();
    SettingsScope scope = request.scope();
    List<Note> notes = new ArrayList<>(found.diff().notes().stream().map(Note::new).toList());
    BiConsumer<String, Stream<String>> note =
        (sentence, names) ->
            Optional.of(names.distinct().sorted().toList())
                .filter(it -> !it.isEmpty())
                .ifPresent(it -> notes.add(new Note(sentence + Many.names(it))));
    note.accept(
        "these hosts also differ, but are outside --limit: ",
        hosts.stream()
            .filter(it -> !scope.covers(it.name()) && !it.edits().isEmpty())
            .map(SettingsDiff.OfHost::name));
    Set<String> known =
        hosts.stream().map(it -> it.settings().host().nodeName()).collect(Collectors.toSet());
    note.accept(
        "these nodes are not compared, because they are missing from the inventory or have not finished joining: ",
        found.state().nodes().stream()
            .map(Node::name)
            .filter(it -> !known.contains(it) && !found.unread().containsKey(it)));
    List<DesiredValue> common =
        HostSettings.common(hosts.stream().map(SettingsDiff.OfHost::settings).toList());
    note.accept(
        "these differ between control planes, so no ConfigMap gets them, and joins and upgrades don't keep them: ",
        hosts.stream()
            .flatMap(it -> it.settings().desired().stream())
            .filter(
                it -> scope.covers(it) && it.subject() != Subject.KUBELET && !common.contains(it))
            .filter(it ->
                Store.configMaps().stream()
                    .anyMatch(store -> new ConfigFiles(store, found.configMaps()).holds(it)))
            .map(DesiredValue::key));
    note.accept(
        "the API servers' current certificates keep these names: ",
        found.diff().shared().getOrDefault(Store.KUBEADM_MAP, List.of()).stream()
            .map(Edit::to)
            .filter(it -> it.subject() == Subject.SANS && it.value().isEmpty())
            .map(DesiredValue::key));
    if (scope.only().isEmpty() && !scope.rollback()) {
      hosts.stream()
          .flatMap(it -> Settings.variablesOf(request.inventory(), it.name()).stream())
          .distinct()
          .filter(it ->
              OF_A_COMPONENT.matcher(it).matches()
                  && !READ_ELSEWHERE.matcher(it).matches()
                  && Setting.named(it).filter(Setting::isCompared).isEmpty())
          .sorted()
          .reduce((all, name) -> all + ", " + name)
          .ifPresent(names ->
              notes.add(new Note("reconfigure does not compare these variables: " + names)));
    }
    return notes;
  }
}
