package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Prerequisites;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.controlplane.KubeletAccess;
import io.kubegraft.plan.controlplane.SingleEndpoint;
import io.kubegraft.plan.node.NetworkSetup;
import io.kubegraft.plan.node.PodAddresses;
import io.kubegraft.plan.node.ProviderId;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.NodeToBe;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Whether the cluster can take a node whose host is fit: addresses, peers, a provider ID, kubelets
/// that let it in, an API that accepts what a run writes.
final class ClusterAdmission {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final Prerequisites found;
  private final List<HostSpec> controlPlanes;
  private final PodAddresses addresses;
  private final Map<String, String> hostsByProviderId = new HashMap<>();
  private final List<NodeToBe> taken = new ArrayList<>();

  ClusterAdmission(ClusterSpec spec, ClusterState state, Prerequisites found, Scope scope) {
    this.spec = spec;
    this.state = state;
    this.found = found;
    this.controlPlanes = Newcomers.controlPlanes(spec, state, scope);
    this.addresses =
        new PodAddresses(
            state,
            found,
            Newcomers.all(spec, state, scope).stream()
                .map(HostSpec::nodeName)
                .collect(Collectors.toSet()));
  }

  /// Asked once for each newcomer: one that is taken uses up addresses.
  Admission.Answer answer(Admission.Answer ofHost) {
    if (!(ofHost instanceof Admission.Answer.Fit(Graft graft)) || graft.node().isEmpty()) {
      return ofHost;
    }
    NodeToBe node = NodeToBe.of(graft, graft.node().get(), state);
    if (Newcomers.isPromoted(graft.host(), state)) {
      return KubeletAccess.trouble(node.host(), controlPlanes, spec, state, found)
          .<Admission.Answer>map(Admission.Answer.Out::new)
          .orElse(ofHost);
    }
    return take(node)
        .<Admission.Answer>map(Admission.Answer.Out::new)
        .orElseGet(() ->
            new Admission.Answer.Fit(
                new Graft(
                    graft.host().withProviderId(ProviderId.of(node, found)),
                    graft.facts(),
                    graft.prepare(),
                    graft.node(),
                    graft.member(),
                    graft.stacked())));
  }

  private Optional<LeftOut> take(NodeToBe node) {
    Optional<LeftOut> trouble =
        unreadDonor(node)
            .or(() -> addresses.inRange(node))
            .or(() -> new NetworkSetup(spec, state, found).trouble(node))
            .or(() -> ProviderId.trouble(node, found))
            .or(() -> sharedProviderId(node))
            .or(() ->
                node.controlPlane()
                    ? KubeletAccess.trouble(node.host(), controlPlanes, spec, state, found)
                    : Optional.empty())
            .or(() -> addresses.take(node));
    if (trouble.isEmpty()) {
      taken.add(node);
    }
    return trouble;
  }

  /// As with one set for a whole group. A Node keeps its provider ID for good.
  private Optional<LeftOut> sharedProviderId(NodeToBe node) {
    String host = node.host().name();
    return ProviderId.of(node, found)
        .filter(id -> !id.isEmpty())
        .map(id -> hostsByProviderId.putIfAbsent(id, host))
        .map(other ->
            new LeftOut(
                host,
                Code.NODE_PROVIDER_ID,
                "the inventory gives it the same provider ID as " + other,
                Next.edit("the inventory", "give each host its own --provider-id").thenPlan()));
  }

  private Optional<LeftOut> unreadDonor(NodeToBe node) {
    String donor = node.donor().name();
    return Optional.ofNullable(found.unread().get(donor))
        .map(why ->
            new LeftOut(
                node.host().name(),
                Code.DONOR,
                "its donor can't be read: " + Problem.on(donor, why),
                Next.kubegraft("check " + donor).thenPlan()));
  }

  /// Of the nodes that were taken, and of the cluster that they make.
  List<Note> notes() {
    List<Note> notes = new ArrayList<>(addresses.notes(taken));
    new NetworkSetup(spec, state, found).note(taken).ifPresent(notes::add);
    notes.addAll(ProviderId.notes(taken, found));
    if (taken.stream().anyMatch(NodeToBe::controlPlane)) {
      KubeletAccess.unknown(spec, state, found).ifPresent(notes::add);
    }
    found
        .endpoint()
        .flatMap(use -> SingleEndpoint.trouble(state, use))
        // With one control plane there is nowhere else to ask.
        .filter(_ -> !controlPlanes.isEmpty() || state.api().servers().size() > 1)
        .ifPresent(trouble -> notes.add(new Note("the control plane endpoint " + trouble)));
    return notes;
  }

  /// One webhook often refuses them all: the first answer is told.
  static Optional<Refusal> refusedWrites(Prerequisites found) {
    return found.refused().stream()
        .findFirst()
        .map(first ->
            new Refusal(
                Code.API_REFUSED,
                "in a dry run the API server rejects %s, which this run needs: %s%s"
                    .formatted(
                        first.what(),
                        first.why(),
                        found.refused().stream()
                            .skip(1)
                            .map(other -> "\nIt also rejects " + other.what())
                            .collect(Collectors.joining())),
                whoRefuses(first.why()).thenPlan()));
  }

  private static Next whoRefuses(String answer) {
    if (answer.contains("webhook")) {
      return Next.kubectl("get validatingwebhookconfigurations,mutatingwebhookconfigurations")
          .then(Next.words("repair that webhook, or exclude this object from its rules"));
    }
    return answer.contains("quota")
        ? Next.kubectl("-n kube-system describe resourcequota").then(Next.words("raise that quota"))
        : Next.words("change that policy or role, so that it allows this object");
  }
}
