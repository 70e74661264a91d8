package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.observe.call.ApiWords;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the cluster itself says of why something isn't as it should be: Events of type Warning. The
/// API keeps them for an hour.
public final class Warnings {
  private static final Pattern WEBHOOK = Pattern.compile("webhook \"([^\"]+)\"");

  /// Enough to reach above a stack trace.
  private static final int LOG_LINES = 500;

  private final KubernetesClient client;

  Warnings(KubernetesClient client) {
    this.client = client;
  }

  /// @param reason such as `FailedCreate`
  /// @param message its first line
  public record Warning(String reason, String message) {
    public String inWords() {
      return reason + ": " + message;
    }

    /// The admission webhook that it names.
    public Optional<String> webhook() {
      Matcher matcher = WEBHOOK.matcher(message);
      return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
  }

  /// The newest about an object.
  ///
  /// @param since older ones don't count
  public Optional<Warning> newest(String namespace, String kind, String name, Instant since) {
    return client
        .v1()
        .events()
        .inNamespace(namespace)
        .withFields(
            Map.of("involvedObject.kind", kind, "involvedObject.name", name, "type", "Warning"))
        .list()
        .getItems()
        .stream()
        .filter(event -> !at(event).isBefore(since))
        .max(Comparator.comparing(Warnings::at))
        .map(event ->
            new Warning(
                FromApi.text(event.getReason()),
                ApiWords.firstLine(FromApi.text(event.getMessage()))));
  }

  /// @param log the end of the log of its container that has crashed or is not ready
  public record UnreadyPod(String state, Optional<Warning> warning, List<String> log) {}

  /// Empty if the pod is ready or gone.
  public Optional<UnreadyPod> unreadyPod(String namespace, String name) {
    Pod pod = client.pods().inNamespace(namespace).withName(name).get();
    if (pod == null || FromApi.isReady(pod)) {
      return Optional.empty();
    }
    NodePods.Waiting waiting = NodePods.Waiting.of(pod);
    Instant created =
        instant(FromApi.text(pod.getMetadata().getCreationTimestamp())).orElse(Instant.MIN);
    List<String> log =
        waiting
            .crashed()
            .or(() -> NodePods.unreadyContainer(pod))
            .map(container -> log(namespace, name, container, waiting.crashed().isPresent()))
            .orElse(List.of());
    return Optional.of(
        new UnreadyPod(waiting.state(), newest(namespace, "Pod", name, created), log));
  }

  private List<String> log(String namespace, String pod, String container, boolean previous) {
    try {
      return FromApi.text(
              client.raw(
                  "/api/v1/namespaces/%s/pods/%s/log?container=%s&previous=%s&tailLines=%d"
                      .formatted(namespace, pod, container, previous, LOG_LINES)))
          .lines()
          .toList();
    } catch (KubernetesClientException e) {
      // The kubelet may be down. The pod's state and events still say something.
      return List.of();
    }
  }

  /// The names of a Deployment's pods that are neither ready nor terminating.
  public List<String> unreadyPodsOf(String namespace, String deployment) {
    var found = client.apps().deployments().inNamespace(namespace).withName(deployment).get();
    if (found == null) {
      return List.of();
    }
    return client
        .pods()
        .inNamespace(namespace)
        .withLabelSelector(found.getSpec().getSelector())
        .list()
        .getItems()
        .stream()
        .filter(pod -> !FromApi.isReady(pod) && pod.getMetadata().getDeletionTimestamp() == null)
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  /// Events of the older kind have a last time, those of the newer one a time and a series.
  private static Instant at(Event event) {
    return Stream.of(
            FromApi.text(event.getLastTimestamp()),
            event.getSeries() == null || event.getSeries().getLastObservedTime() == null
                ? ""
                : FromApi.text(event.getSeries().getLastObservedTime().getTime()),
            event.getEventTime() == null ? "" : FromApi.text(event.getEventTime().getTime()),
            FromApi.text(event.getMetadata().getCreationTimestamp()))
        .flatMap(text -> instant(text).stream())
        .max(Comparator.naturalOrder())
        .orElse(Instant.MIN);
  }

  private static Optional<Instant> instant(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /// Which objects configure a webhook of that name, as kubectl names them: `kind/name`.
  public SortedSet<String> configuring(String webhook) {
    var admission = client.admissionRegistration().v1();
    SortedSet<String> found = new TreeSet<>();
    admission.validatingWebhookConfigurations().list().getItems().stream()
        .filter(configuration ->
            FromApi.orEmpty(configuration.getWebhooks()).stream()
                .anyMatch(each -> webhook.equals(each.getName())))
        .forEach(configuration ->
            found.add("validatingwebhookconfiguration/" + configuration.getMetadata().getName()));
    admission.mutatingWebhookConfigurations().list().getItems().stream()
        .filter(configuration ->
            FromApi.orEmpty(configuration.getWebhooks()).stream()
                .anyMatch(each -> webhook.equals(each.getName())))
        .forEach(configuration ->
            found.add("mutatingwebhookconfiguration/" + configuration.getMetadata().getName()));
    return found;
  }
}
