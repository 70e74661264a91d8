package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What of the control planes' haproxy and keepalived is left to the operator.
///
/// @param hosts by inventory name, sorted
record FrontNotes(Map<String, FrontShare> hosts) {
  /// @param model the host whose part the new ones get
  List<Note> joining(Optional<String> model) {
    List<Note> notes = new ArrayList<>();
    add(
        notes,
        share -> share.parts().contains(ApiFront.HAPROXY) && !share.leadsToServers(),
        "the haproxy on %s refers to servers by names that no node has, so it is not changed."
            + " Add new control planes to its configuration afterwards");
    add(
        notes,
        FrontShare::hasRealServers,
        "keepalived on %s routes to API servers with real_server blocks, which are not"
            + " changed. Afterwards, add one for each new control plane, on all control planes");
    add(
        notes,
        share ->
            share.parts().equals(List.of(ApiFront.KEEPALIVED))
                && share.needsBalancer()
                && !share.hasRealServers(),
        "neither haproxy nor the API server listens on the endpoint's port on %s. First set"
            + " up whatever does on each new control plane: the virtual IP can move there");
    model.map(hosts::get).filter(share -> !share.instances().isEmpty()).stream()
        .filter(share -> !share.otherInstances().isEmpty())
        .map(share ->
            new Note(
                "from keepalived on %s, new control planes get only the API's instance, not %s"
                    .formatted(
                        model.orElseThrow(),
                        share.otherInstances().stream()
                            .map(ApiFront.Vrrp::name)
                            .collect(Collectors.joining(", ")))))
        .forEach(notes::add);
    unknownAddresses(notes);
    return notes;
  }

  /// @param gone host:port of the API servers that leave
  List<Note> leaving(Collection<String> gone) {
    List<Note> notes = new ArrayList<>();
    add(
        notes,
        share -> share.front().realServers().stream().anyMatch(gone::contains),
        "keepalived on %s routes to API servers with real_server blocks, which are not"
            + " changed. First remove those of the departing hosts, on all control planes");
    add(
        notes,
        share -> share.front().singledOut().stream().map(share::byAddress).anyMatch(gone::contains),
        "the haproxy on %s has a backend with only a departing host in it: it is not changed");
    unknownAddresses(notes);
    return notes;
  }

  /// It may be the API's all the same, behind an address that is translated.
  private void unknownAddresses(List<Note> notes) {
    add(
        notes,
        share ->
            !share.endpoint().isEmpty()
                && !share.movesAddress()
                && Stream.of(share.front().instances(), share.front().kubeVip())
                    .anyMatch(some -> !some.isEmpty()),
        "keepalived or kube-vip on %s has no address that is known to be the control plane"
            + " endpoint: it is left unchanged");
  }

  /// @param sentence with a place for the hosts
  private void add(List<Note> notes, Predicate<FrontShare> which, String sentence) {
    List<String> names =
        hosts.entrySet().stream()
            .filter(each -> which.test(each.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    if (!names.isEmpty()) {
      notes.add(new Note(sentence.replace("%s", Many.names(names))));
    }
  }
}
