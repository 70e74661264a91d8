package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.controlplane.ApiSoundness;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What must hold for any rotation, and who it would have to end without.
record RotationAdmission(ClusterSpec spec, Rounds.Found found, RotationRequest wanted) {

  /// Before it, each service account has a Secret with a token, and older pods have that one.
  private static final Minor OLDEST = new Minor(1, 24);

  /// By the inventory.
  boolean isCore(String host) {
    return spec.host(host).filter(Workers::isTrusted).isPresent();
  }

  Optional<Refusal> refusal() {
    return new ApiSoundness(spec, found.state(), List.of())
        .always()
        .or(this::other)
        .or(this::version)
        .or(this::unread)
        .or(this::strangers)
        .or(this::unfit)
        .or(this::direction);
  }

  private static Optional<Refusal> refused(String what, Next next) {
    return Optional.of(new Refusal(Code.ROTATION, what, next));
  }

  private Optional<Refusal> other() {
    return found.rotations().stream()
        .filter(it -> it.what() != wanted.what() && it.isUnderWay())
        .findFirst()
        .flatMap(
            it -> refused(it.inWords() + "; only one rotation can run at a time", it.goesOn()));
  }

  private Optional<Refusal> version() {
    return Minor.in(found.state().api().version())
        .filter(minor -> wanted.what().concernsWorkers() && minor.compareTo(OLDEST) < 0)
        .flatMap(minor ->
            refused(
                "this rotation needs Kubernetes %s or later, and the cluster has %s"
                    .formatted(OLDEST, minor),
                Next.words("upgrade it first")));
  }

  private Optional<Refusal> unread() {
    return found.certificates().unread().entrySet().stream()
        .filter(it -> isCore(it.getKey()))
        .findFirst()
        .flatMap(it ->
            refused(
                "every control plane and etcd host must take part, and %s can't be read: %s"
                    .formatted(it.getKey(), it.getValue().what()),
                it.getValue()
                    .next()
                    .thenApply()
                    .then(Next.kubegraft("remove --offline " + it.getKey()).as("if it is lost"))));
  }

  /// Whoever the inventory does not have would be locked out.
  private Optional<Refusal> strangers() {
    CertificateSurvey survey = found.certificates();
    ClusterState state = found.state();
    Set<String> planes =
        spec.hosts().stream()
            .filter(host -> host.is(Role.CONTROL_PLANE) && survey.of(host.name()).isControlPlane())
            .map(HostSpec::nodeName)
            .collect(Collectors.toSet());
    long members =
        survey.hosts().keySet().stream()
            .filter(host ->
                isCore(host)
                    && survey.of(host).of(CertificateUse.ETCD_SERVER).findAny().isPresent())
            .count();
    if (state.api().servers().stream().anyMatch(server -> !planes.contains(server.node()))
        || (wanted.what() == Rotated.ETCD_CA && members < state.etcd().members().size())) {
      return refused(
          "the cluster has control planes or etcd members that the inventory does not list as such",
          Next.kubegraft("status").as("shows them; add them to the inventory"));
    }
    Set<String> known = new HashSet<>(spec.nodeNames().values());
    List<String> others =
        state.nodes().stream()
            .map(Node::name)
            .filter(name -> !known.contains(name))
            .sorted()
            .toList();
    Optional<String> wrong =
        wanted.without().stream()
            .sorted()
            .filter(name -> isCore(name) || (spec.host(name).isEmpty() && !others.contains(name)))
            .findFirst();
    if (wrong.isPresent()) {
      return refused(
          "--without takes workers, and " + wrong.get() + " is not one",
          isCore(wrong.get())
              ? Next.words(
                  "remove it from --without: every control plane and etcd host must take part")
              : Next.kubegraft("status").as("lists the workers; correct the name"));
    }
    List<String> lost = others.stream().filter(name -> !wanted.without().contains(name)).toList();
    return lost.isEmpty() || !wanted.what().concernsWorkers()
        ? Optional.empty()
        : refused(
            "these nodes are not in the inventory, and would be locked out: " + Many.names(lost),
            Next.edit("the inventory", "add them")
                .then(
                    Next.applyWith("--without " + String.join(",", lost))
                        .as("if you replace them")));
  }

  private Optional<Refusal> unfit() {
    CertificateSurvey survey = found.certificates();
    for (String host : survey.hosts().keySet()) {
      HostCertificates has = survey.of(host);
      if (has.all().isEmpty() || (!isCore(host) && !wanted.what().concernsWorkers())) {
        continue;
      }
      Next without =
          isCore(host)
              ? Next.none()
              : Next.applyWith("--without " + host).as("or continue without it");
      Optional<Refusal> refusal =
          has.wrongClock()
              .map(why ->
                  new Refusal(
                      Code.CERTIFICATE_CLOCK,
                      host + ": " + why,
                      Next.on(host, "timedatectl").thenApply()))
              .or(() ->
                  DueCertificates.unfit(host, has)
                      .map(why ->
                          new Refusal(
                              why.code(), host + ": " + why.what(), why.next().thenApply())));
      if (refusal.isPresent()) {
        return refusal.map(it -> new Refusal(it.code(), it.what(), it.next().then(without)));
      }
      boolean unfinished =
          has.all().stream().anyMatch(it -> it.replaces().isPresent()) || has.trust().isExtending();
      boolean begun = found.rotation(wanted.what()).isPresent();
      if (!has.damaged().isEmpty() || (!begun && (unfinished || has.isDown(survey.now())))) {
        return refused(
            host + ": a certificate has expired or is corrupt, or its renewal is not finished",
            Next.kubegraft("certs renew").thenApply().then(without));
      }
    }
    return Optional.empty();
  }

  private Optional<Refusal> direction() {
    Optional<Rotation> begun = found.rotation(wanted.what());
    if (!wanted.back() || begun.filter(Rotation::back).isPresent()) {
      return Optional.empty();
    }
    if (begun.isEmpty()) {
      return refused(
          "no rotation of the "
              + wanted.what().inWords()
              + " is in progress, so there is nothing to roll back",
          Next.words("omit --rollback to start a rotation"));
    }
    if (!begun.get().canTurn()) {
      return refused(
          "round 3 has started, so a rollback is no longer possible", begun.get().goesOn());
    }
    return wanted.finish()
        ? refused(
            "the new " + wanted.what().inWords() + " may be in use, so it can't be dropped yet",
            Next.kubegraft("certs rotate " + wanted.what().id() + " --rollback"))
        : Optional.empty();
  }
}
