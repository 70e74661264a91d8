package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.problem.Next;
import io.kubegraft.time.TimeLimits;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The pods by which nodes are tried, in kube-system.
///
/// Each belongs to a Job of its own name that starts nothing and is deleted when its time is over.
/// So the cluster itself removes the pod of a run that was killed.
public final class TrialPods {
  public static final Duration LIFETIME = Duration.ofMinutes(6);

  private static final String NAMESPACE = "kube-system";
  private static final String LABEL = "app.kubernetes.io/name";
  private static final String NAME = "kubegraft-trial";
  public static final String SELECTOR = LABEL + "=" + NAME;
  private static final Next LOOK =
      Next.kubectl("-n " + NAMESPACE + " get jobs,pods -l " + SELECTOR);

  /// The first fits on a full node and under a quota that demands limits; the second takes the
  /// defaults of a LimitRange.
  private static final List<String> RESOURCES =
      List.of(
          """
          {"requests": {"cpu": "0", "memory": "0"}, "limits": {"cpu": "500m", "memory": "64Mi"}}
          """,
          "{}");

  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;

  /// @param once for one try of a write
  TrialPods(KubernetesClient client, KubernetesClient once, Writes writes) {
    this.client = client;
    this.once = once;
    this.writes = writes;
  }

  /// How far a pod is.
  ///
  /// @param address empty until its network is set up
  /// @param waiting why its container does not run; empty if it does
  /// @param over whether it never will
  public record State(String uid, String address, Optional<String> waiting, boolean over) {}

  /// No drain minds such a pod.
  static boolean isOne(Pod pod) {
    return NAMESPACE.equals(pod.getMetadata().getNamespace())
        && NAME.equals(FromApi.orEmpty(pod.getMetadata().getLabels()).get(LABEL));
  }

  /// A name that no other pod has.
  public static String newName() {
    return NAME + "-" + UUID.randomUUID().toString().substring(0, 13);
  }

  /// @return why the API refuses it, if it does
  public Optional<String> create(String name, String node, String image) {
    return create(name, node, image, _ -> {});
  }

  /// The same for a pod that only pulls its image, with the secrets of kube-proxy and CoreDNS. Its
  /// command is in no image, so nothing runs.
  public Optional<String> createToPull(String name, String node, String image) {
    List<LocalObjectReference> secrets = new ImagePulls(client).secrets();
    return create(
        name,
        node,
        image,
        spec -> {
          spec.setImagePullSecrets(secrets);
          spec.getContainers().getFirst().setImagePullPolicy("Always");
          spec.getContainers().getFirst().setCommand(List.of("/kubegraft-only-pulls"));
        });
  }

  /// The same for a pod that fits no node, so only the scheduler reacts to it.
  public Optional<String> createUnschedulable(String name, String image) {
    return create(
        name, "", image, spec -> spec.setNodeSelector(Map.of("kubegraft.io/no-node", "")));
  }

  /// Empty if there is no such pod.
  public Optional<Boolean> schedulerReacted(String name) {
    return Optional.ofNullable(once.pods().inNamespace(NAMESPACE).withName(name).get())
        .map(pod ->
            pod.getStatus() != null
                && FromApi.orEmpty(pod.getStatus().getConditions()).stream()
                    .anyMatch(condition -> "PodScheduled".equals(condition.getType())));
  }

  /// Whether the controller manager has started a pod's Job; empty if there is no such Job.
  public Optional<Boolean> jobStarted(String name) {
    return Optional.ofNullable(once.batch().v1().jobs().inNamespace(NAMESPACE).withName(name).get())
        .map(job -> job.getStatus() != null && job.getStatus().getStartTime() != null);
  }

  private Optional<String> create(
      String name, String node, String image, Consumer<PodSpec> change) {
    // Not as its controller: the Job would let go of a pod that it has not made.
    List<OwnerReference> owner =
        timer(name, spec(node, image, RESOURCES.getFirst())).stream()
            .map(job ->
                new OwnerReferenceBuilder()
                    .withApiVersion("batch/v1")
                    .withKind("Job")
                    .withName(name)
                    .withUid(job.getMetadata().getUid())
                    .build())
            .toList();
    return admitted(
        name,
        node,
        image,
        pod -> {
          pod.getMetadata().setOwnerReferences(owner);
          change.accept(pod.getSpec());
          created(pod);
        });
  }

  /// The same in a dry run. A webhook with side effects refuses every dry run, which says nothing.
  public Optional<String> refusal(String node, String image) {
    return admitted(
        newName(),
        node,
        image,
        pod -> {
          try {
            once.resource(pod).dryRun().create();
          } catch (KubernetesClientException e) {
            if (isRefusal(e)
                && !String.valueOf(e.getMessage()).contains("does not support dry run")) {
              throw new Refused(e);
            }
          }
        });
  }

  /// @return the first refusal, if no form of the pod is admitted
  private Optional<String> admitted(
      String name, String node, String image, Consumer<Pod> creating) {
    Optional<String> first = Optional.empty();
    for (String resources : RESOURCES) {
      Pod pod = new Pod();
      pod.setMetadata(metadata(name));
      pod.setSpec(spec(node, image, resources));
      try {
        creating.accept(pod);
        return Optional.empty();
      } catch (Refused e) {
        first = first.or(() -> Optional.ofNullable(e.getMessage()));
      }
    }
    return first;
  }

  /// Where Jobs are refused, the next run removes what a killed one has left.
  private Optional<Job> timer(String name, PodSpec pod) {
    JobSpec spec = new JobSpec();
    spec.setParallelism(0);
    spec.setActiveDeadlineSeconds(TimeLimits.stretched(LIFETIME).toSeconds());
    spec.setTtlSecondsAfterFinished(0);
    spec.setTemplate(new PodTemplateSpec(new ObjectMeta(), pod));
    Job job = new Job();
    job.setMetadata(metadata(name));
    job.setSpec(spec);
    try {
      return Optional.of(created(job));
    } catch (Refused e) {
      return Optional.empty();
    }
  }

  /// Fit for Pod Security `restricted`.
  private PodSpec spec(String node, String image, String resources) {
    PodSpec spec =
        client
            .getKubernetesSerialization()
            .unmarshal(
                """
                {"restartPolicy": "Never", "terminationGracePeriodSeconds": 0,
                 "automountServiceAccountToken": false, "enableServiceLinks": false,
                 "tolerations": [{"operator": "Exists"}],
                 "securityContext": {"runAsNonRoot": true, "runAsUser": 65535, "runAsGroup": 65535,
                   "seccompProfile": {"type": "RuntimeDefault"}},
                 "containers": [{"name": "pause", "imagePullPolicy": "IfNotPresent", "resources": %s,
                   "securityContext": {"allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true,
                     "capabilities": {"drop": ["ALL"]}}}]}
                """
                    .formatted(resources),
                PodSpec.class);
    spec.setNodeName(node);
    spec.getContainers().getFirst().setImage(image);
    return spec;
  }

  /// A service mesh's sidecar would answer every connection itself.
  private static ObjectMeta metadata(String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(NAMESPACE)
        .withLabels(Map.of(LABEL, NAME, "sidecar.istio.io/inject", "false"))
        .withAnnotations(Map.of("linkerd.io/inject", "disabled"))
        .build();
  }

  private <T extends HasMetadata> T created(T object) {
    AtomicReference<T> stored = new AtomicReference<>(object);
    writes.to(
        object.getKind() + " " + object.getMetadata().getName(),
        LOOK,
        () -> {
          try {
            stored.set(once.resource(object).create());
          } catch (KubernetesClientException e) {
            if (isRefusal(e)) {
              throw new Refused(e);
            }
            // An earlier try was stored, and its answer lost.
            T found =
                e.getCode() == HttpURLConnection.HTTP_CONFLICT ? once.resource(object).get() : null;
            stored.set(Optional.ofNullable(found).orElseThrow(() -> e));
          }
        });
    return Optional.ofNullable(stored.get()).orElseThrow();
  }

  /// By admission: a quota, a policy, or a webhook that denies or can't be called. An API server
  /// that has just started forbids everything for a moment.
  private static boolean isRefusal(KubernetesClientException e) {
    String said = String.valueOf(e.getMessage());
    return said.contains("webhook")
        || (List.of(400, 403, 422).contains(e.getCode())
            && !said.contains("not yet ready to handle request"));
  }

  private static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    Refused(KubernetesClientException e) {
      super(ApiWords.of(e), e);
    }
  }

  public State state(String name) {
    Pod pod = client.pods().inNamespace(NAMESPACE).withName(name).get();
    if (pod == null) {
      return new State("", "", Optional.of("something deleted it"), true);
    }
    PodStatus status = Optional.ofNullable(pod.getStatus()).orElseGet(PodStatus::new);
    String phase = FromApi.text(status.getPhase());
    return new State(
        FromApi.text(pod.getMetadata().getUid()),
        FromApi.text(status.getPodIP()),
        phase.equals("Running") ? Optional.empty() : Optional.of(why(status)),
        PodReader.isOver(phase));
  }

  private static String why(PodStatus status) {
    Stream<String> ofContainer =
        FromApi.orEmpty(status.getContainerStatuses()).stream()
            .flatMap(container -> Stream.ofNullable(container.getState()))
            .map(TrialPods::why);
    return Stream.concat(Stream.of(both(status.getReason(), status.getMessage())), ofContainer)
        .filter(words -> !words.isEmpty())
        .findFirst()
        .orElse("its kubelet has not reported on it");
  }

  private static String why(ContainerState state) {
    if (state.getWaiting() != null) {
      return both(state.getWaiting().getReason(), state.getWaiting().getMessage());
    }
    return state.getTerminated() == null
        ? ""
        : both(state.getTerminated().getReason(), state.getTerminated().getMessage());
  }

  private static String both(String reason, String message) {
    return (FromApi.text(reason) + " " + ApiWords.firstLine(FromApi.text(message))).strip();
  }

  public void delete(String name) {
    writes.to(
        "Pod " + name,
        LOOK,
        () -> {
          once.pods().inNamespace(NAMESPACE).withName(name).withGracePeriod(0).delete();
          once.batch().v1().jobs().inNamespace(NAMESPACE).withName(name).delete();
        });
  }

  /// What a killed run has left. Only for whoever has the cluster's lock.
  public void deleteAll() {
    Stream.<HasMetadata>concat(
            client.pods().inNamespace(NAMESPACE).withLabel(LABEL, NAME).list().getItems().stream(),
            client
                .batch()
                .v1()
                .jobs()
                .inNamespace(NAMESPACE)
                .withLabel(LABEL, NAME)
                .list()
                .getItems()
                .stream())
        .map(left -> left.getMetadata().getName())
        .distinct()
        .forEach(this::delete);
  }

  /// Where pods find the API: the address and port of the Service `default/kubernetes`.
  public Map.Entry<String, Integer> apiService() {
    var spec = client.services().inNamespace("default").withName("kubernetes").require().getSpec();
    return Map.entry(spec.getClusterIP(), spec.getPorts().getFirst().getPort());
  }
}
