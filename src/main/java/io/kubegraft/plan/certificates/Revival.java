package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Brings back hosts whose certificates have expired, without the API. Hosts that work follow, as
/// in a {@link Renewal}: one that can't be brought back must not let them expire.
///
/// A controller manager evicts the pods of nodes that are silent while others are back. So workers
/// get their certificates before an API server can start, and controllers get theirs when the nodes
/// are back.
public final class Revival {
  private final CertificateSurvey found;
  private final long now;
  private final DueCertificates due;
  private final StepList steps = new StepList();
  private final Map<String, List<Item>> items = new LinkedHashMap<>();
  private final List<String> controlPlanes;
  private final boolean etcdIsDown;
  private final Extension extension;

  private Revival(ClusterSpec spec, CertificateSurvey found, RenewalRequest wanted) {
    this.found = found;
    this.now = found.now();
    this.due = new DueCertificates(found, Workers.withoutApi(spec, found), wanted);
    this.extension = new Extension(found, wanted, due, steps, true);
    this.controlPlanes = found.controlPlanes();
    this.etcdIsDown =
        found.hosts().keySet().stream()
            .anyMatch(host -> hasExpired(host, CertificateUse::isOfEtcd));
    found
        .hosts()
        .forEach((host, has) -> {
          if (has.isDown(now)) {
            items.put(host, due.on(host));
          }
        });
  }

  public static Plan plan(ClusterSpec spec, CertificateSurvey found, RenewalRequest wanted) {
    return new Revival(spec, found, wanted).plan(spec, wanted);
  }

  private Plan plan(ClusterSpec spec, RenewalRequest wanted) {
    Map<String, Step> workers = install(Phase.NODE_CERTIFICATES, false, List.of());
    Map<String, Step> core = install(Phase.CERTIFICATES, true, workers.values());
    List<Step> api = prove(core, core.values());
    List<Step> before = Stream.concat(api.stream(), prove(workers, api).stream()).toList();
    for (String host : controlPlanes) {
      before = controllers(host, before);
    }
    RenewalSteps renewing = new RenewalSteps(due, steps, controlPlanes);
    List<Step> back = before;
    for (String host : found.hosts().keySet()) {
      HostCertificates has = found.of(host);
      if (!has.isDown(now) && due.isCore(host) && has.serves()) {
        List<Item> own = due.on(host);
        before = renewing.kubelet(host, own, renewing.core(host, own, before));
      } else if (!has.isDown(now) && !due.isCore(host)) {
        renewing.worker(host, due.on(host), back);
      }
    }
    if (!wanted.names().isEmpty()) {
      due.note(
          new Note("SANs are added once the cluster is up: run the same command again afterwards"));
    }
    if (wanted.extension().isPresent()) {
      due.note(
          new Note(
              "pods keep the old CA until you run the same command again, once the cluster is up"));
    }
    return due.plan(spec, steps);
  }

  private Map<String, Step> install(Phase phase, boolean core, Collection<Step> after) {
    Map<String, Step> installs = new LinkedHashMap<>();
    items.forEach((host, all) -> {
      if (due.isCore(host) == core) {
        Batch batch =
            servers(host, all.stream().filter(item -> item.use().reader().isEmpty()).toList());
        List<Step> rescue = extension.rescue(phase, host, after);
        if (!batch.isEmpty()) {
          installs.put(host, install(phase, host, batch, rescue.isEmpty() ? after : rescue));
        } else if (!rescue.isEmpty()) {
          installs.put(host, rescue.getFirst());
        }
      }
    });
    return installs;
  }

  private Step install(Phase phase, String host, Batch batch, Collection<Step> after) {
    return steps
        .in(phase)
        .add(
            host,
            new CertificateAction.Install(batch),
            batch.disruption(host),
            due.why(host, batch),
            after);
  }

  /// An API server is restarted only if nobody can use it as it is. A kubelet waits up to five
  /// minutes before it starts a pod again that has failed often, and forgets that by a restart.
  private Batch servers(String host, List<Item> own) {
    SequencedSet<String> restarts = new LinkedHashSet<>();
    if (isInvalid(host, CertificateUse.APISERVER_LOOPBACK)
        || (isInvalid(host, CertificateUse.APISERVER)
            && isInvalid(host, CertificateUse.APISERVER_KUBELET_CLIENT))) {
      restarts.add("kube-apiserver");
    }
    Batch batch = due.batch(host, own);
    restarts.addAll(batch.restarts());
    if (found.of(host).isControlPlane() && !own.isEmpty() && (etcdIsDown || !restarts.isEmpty())) {
      restarts.addLast(Batch.KUBELET);
    }
    return batch.withRestarts(List.copyOf(restarts));
  }

  private List<Step> prove(Map<String, Step> installs, Collection<Step> after) {
    return installs.values().stream().map(install -> prove(Phase.RETURN, install, after)).toList();
  }

  private Step prove(Phase phase, Step install, Collection<Step> after) {
    return steps
        .in(phase)
        .add(
            install.host(),
            new CertificateAction.Prove(
                install.action() instanceof CertificateAction.Install(Batch batch)
                    ? batch
                    : Batch.restarting(
                        found.of(install.host()).node().map(_ -> Batch.KUBELET).stream().toList()),
                controlPlanes),
            "with handshakes, requests and leases",
            Stream.concat(Stream.of(install), after.stream()).toList());
  }

  /// @return what the next ones wait for
  private List<Step> controllers(String host, List<Step> after) {
    List<Item> own =
        items.getOrDefault(host, List.of()).stream()
            .filter(item -> item.use().reader().isPresent())
            .toList();
    if (own.isEmpty()) {
      return after;
    }
    Batch batch = due.batch(host, own);
    List<String> restarts = new ArrayList<>(batch.restarts());
    if (hasExpired(host, use -> use.reader().isPresent())) {
      restarts.add(Batch.KUBELET);
    }
    Step install = install(Phase.CONTROLLERS, host, batch.withRestarts(restarts), after);
    return Stream.concat(after.stream(), Stream.of(prove(Phase.CONTROLLERS, install, List.of())))
        .toList();
  }

  /// After an interrupted run it is not: then the server is at work with the new one.
  private boolean isInvalid(String host, CertificateUse use) {
    return found.of(host).of(use).anyMatch(it -> !it.isValid(now));
  }

  private boolean hasExpired(String host, Predicate<CertificateUse> which) {
    return found.of(host).all().stream()
        .anyMatch(it -> which.test(it.use()) && it.isOrWasInvalid(now));
  }
}
