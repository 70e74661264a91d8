package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.plan.step.CaReaders;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CertificateAction.Longer;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// `--extend-ca`: CAs get new certificates for their keys, and every copy is replaced. Old and new
/// accept the same, so hosts may go in any order.
public final class Extension {

  /// @param clusterInfo the CAs of that ConfigMap
  /// @param pods that ask the API, and have not been restarted for it
  public record Published(HostTrust.Place clusterInfo, ApiPods pods) {}

  private final CertificateSurvey survey;
  private final DueCertificates due;
  private final StepList steps;

  /// By their keys, with when they end; `Long.MAX_VALUE` for those that this plan extends.
  private final Map<Longer, Long> cas = new LinkedHashMap<>();

  private final List<Step> signed = new ArrayList<>();

  /// @param urgent whether only those count that keep a host down
  Extension(
      CertificateSurvey survey,
      RenewalRequest wanted,
      DueCertificates due,
      StepList steps,
      boolean urgent) {
    this.survey = survey;
    this.due = due;
    this.steps = steps;
    Map<String, Map.Entry<String, HostCertificate>> longest = new LinkedHashMap<>();
    survey
        .hosts()
        .forEach((host, has) ->
            has.of(CertificateUse.CA)
                .filter(
                    ca -> wanted.extension().isPresent() && due.isCore(host) && has.isNeeded(ca))
                .filter(ca -> !urgent || isExpiredAnywhere(ca.publicKey()))
                .forEach(ca ->
                    longest.merge(
                        ca.publicKey(),
                        Map.entry(host, ca),
                        (one, other) ->
                            other.getValue().ends() > one.getValue().ends() ? other : one)));
    longest.values().forEach(it -> consider(it.getKey(), it.getValue(), wanted));
  }

  private boolean isExpiredAnywhere(String ca) {
    return survey.hosts().values().stream().anyMatch(has -> has.hasExpired(ca, survey.now()));
  }

  /// One that has nine tenths of the time left was extended just now, or needs nothing.
  private void consider(String host, HostCertificate ca, RenewalRequest wanted) {
    long days = wanted.extension().orElseThrow().days();
    long soon =
        Math.min(days * HostCertificate.DAY / 10 * 9, wanted.within().orElse(Long.MAX_VALUE));
    Optional<CertificateAction.Extend> extend =
        Optional.of(ca)
            .filter(_ -> ca.ends() <= survey.now() + soon)
            .flatMap(_ -> extend(ca, days));
    extend.ifPresent(action ->
        signed.add(
            steps
                .in(Phase.TRUST)
                .add(
                    action.ca().host(),
                    action,
                    "it expires " + HostCertificate.time(ca.ends()),
                    List.copyOf(signed))));
    if (extend.isPresent() || ca.isValid(survey.now())) {
      due.extended(ca.publicKey());
      cas.put(
          extend
              .map(CertificateAction.Extend::ca)
              .orElse(new Longer(ca.publicKey(), host, ca.path())),
          extend.isPresent() ? Long.MAX_VALUE : ca.ends());
    }
  }

  private Optional<CertificateAction.Extend> extend(HostCertificate ca, long days) {
    Optional<CertificateAction.Extend> extend =
        survey.hosts().entrySet().stream()
            .filter(
                it -> due.isCore(it.getKey()) && ca.issuer().equals(Optional.of(ca.publicKey())))
            .flatMap(it ->
                it.getValue().signing(List.of(ca.publicKey())).stream()
                    .map(own ->
                        new CertificateAction.Extend(
                            new Longer(ca.publicKey(), it.getKey(), own.path()),
                            own.keyPath(),
                            days)))
            .findFirst();
    String why =
        "%s expires %s, and can't be extended: no host has its key, or another CA signed it"
            .formatted(ca.path(), HostCertificate.time(ca.ends()));
    Next next =
        Next.words("have it reissued by its issuer, and put the result in this file on one host");
    if (extend.isEmpty() && due.isUrgent(ca)) {
      due.leaveOut(
          survey.controlPlanes().stream().findFirst().orElse(survey.hosts().firstKey()),
          Code.CERTIFICATE_RENEWAL,
          why,
          next);
    } else if (extend.isEmpty()) {
      due.note(new Note(why));
    }
    return extend;
  }

  /// Those of which this host has a shorter copy, or has not read the longer one.
  private List<Longer> lacking(String host) {
    HostTrust trust = survey.of(host).trust();
    return cas.entrySet().stream()
        .filter(it ->
            trust.marks().contains(HostTrust.extending(it.getKey().publicKey()))
                || trust.places().stream()
                    .anyMatch(place -> isShorter(place, it.getKey(), it.getValue())))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean isShorter(HostTrust.Place place, Longer ca, long ends) {
    return place.ends().getOrDefault(ca.publicKey(), Long.MAX_VALUE) < ends;
  }

  private List<String> files(String host, List<Longer> some) {
    return survey.of(host).trust().filesWith(keys(some));
  }

  private static List<String> keys(List<Longer> some) {
    return some.stream().map(Longer::publicKey).toList();
  }

  /// For a host that is down.
  ///
  /// @return its step, if it has one
  List<Step> rescue(Phase phase, String host, Collection<Step> after) {
    List<Longer> some = lacking(host);
    if (some.isEmpty() || !due.isFit(host)) {
      return List.of();
    }
    CaReaders readers = CaReaders.of(survey.of(host), keys(some));
    return List.of(
        steps
            .in(phase)
            .add(
                host,
                new CertificateAction.Rescue(some, files(host, some), readers),
                readers.disruption(host),
                "nothing signed by an expired CA is accepted",
                Stream.concat(signed.stream(), after.stream()).toList()));
  }

  /// For a cluster that works. The cluster's own mark, that it is not finished, is cluster-info: so
  /// that comes last.
  ///
  /// @param hosts that work, in their order
  /// @return what later steps wait for
  List<Step> spread(
      List<String> hosts, String coordinator, Published published, Eviction eviction) {
    List<Step> last = List.copyOf(signed);
    List<Step> workers = new ArrayList<>();
    for (boolean core : List.of(true, false)) {
      for (String host : hosts) {
        List<Longer> some = lacking(host);
        if (due.isCore(host) == core && !some.isEmpty() && due.isFit(host)) {
          CaReaders readers = CaReaders.of(survey.of(host), keys(some));
          Step step =
              steps
                  .in(core ? Phase.TRUST : Phase.TRUST_NODES)
                  .add(
                      host,
                      new TrustAction.Spread(
                          some, files(host, some), readers, List.of(coordinator), core),
                      readers.disruption(host),
                      "they read the CA only at startup",
                      last);
          last = core ? List.of(step) : last;
          workers.addAll(core ? List.of() : List.of(step));
        }
      }
    }
    Optional<Longer> clusters =
        cas.keySet().stream()
            .filter(ca -> isShorter(published.clusterInfo(), ca, cas.getOrDefault(ca, 0L)))
            .findFirst();
    if (clusters.isPresent()) {
      Step pods =
          PodRestarts.step(
              steps.in(Phase.TRUST_PODS),
              coordinator,
              new TrustAction.RestartPods(
                  Optional.empty(), survey.of(coordinator).trust().rootCa(), eviction),
              published.pods(),
              last);
      steps
          .in(Phase.TRUST_PODS)
          .add(
              clusters.get().host(),
              new TrustAction.Publish(clusters.get().path(), false),
              "for nodes that join",
              List.of(pods));
      PodRestarts.refusal(List.of(pods), published.pods(), eviction).ifPresent(due::refuse);
      PodRestarts.notes(published.pods(), "after this run").forEach(due::note);
      if (isShorter(published.clusterInfo(), clusters.get(), survey.now())) {
        PodRestarts.afterAnExpiry(published.pods()).ifPresent(due::note);
      }
    }
    if (!steps.all().isEmpty()) {
      List<String> others =
          survey.otherKubeconfigs(place ->
              cas.entrySet().stream().anyMatch(it -> isShorter(place, it.getKey(), it.getValue())));
      due.note(
          new Note(
              "kubeconfigs elsewhere, and other API and etcd clients, work until their copy of the"
                  + " CA certificate expires. Give them the new one before then"
                  + (others.isEmpty() ? "" : ", including these: " + Many.names(others))));
    }
    return Stream.concat(last.stream(), workers.stream()).toList();
  }
}
