package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The ConfigMaps in kube-system in which the cluster keeps how far a rotation is, and which pods
/// are to be restarted for it.
public final class Rotations {

  /// The one of `certs renew --extend-ca`.
  public static final String EXTENSION = "kubegraft-extend-ca";

  private static final String LABEL = "kubegraft.io/rotation";
  private static final String PODS = "podsBefore";

  private final KubernetesClient client;
  private final OwnMaps own;

  Rotations(KubernetesClient client, KubernetesClient once, Writes writes) {
    this.client = client;
    this.own = new OwnMaps(client, once, writes, LABEL);
  }

  public List<Rotation> all() {
    List<ConfigMap> maps =
        client.configMaps().inNamespace("kube-system").withLabel(LABEL).list().getItems();
    return Stream.of(Rotated.values())
        .flatMap(what ->
            maps.stream()
                .filter(map -> map.getMetadata().getName().equals(Rotation.configMap(what)))
                .map(map -> parse(what, FromApi.orEmpty(map.getData()))))
        .toList();
  }

  public Optional<Rotation> of(Rotated what) {
    return all().stream().filter(it -> it.what() == what).findFirst();
  }

  private static Rotation parse(Rotated what, Map<String, String> data) {
    String id = data.getOrDefault("id", "");
    String turn = data.getOrDefault("turn", "");
    Optional<Stage> stage =
        Stream.of(Stage.values()).filter(it -> it.id().equals(data.get("stage"))).findFirst();
    if (stage.isEmpty() || !id.matches("[0-9t]{1,20}") || !turn.matches("\\d{1,6}")) {
      throw new ObserveException(
          Code.ROTATION,
          "ConfigMap kube-system/%s was changed by hand, or written by a newer kubegraft"
              .formatted(Rotation.configMap(what)),
          OwnMaps.look(Rotation.configMap(what)));
    }
    return new Rotation(
        what,
        id,
        "old".equals(data.get("keeps")),
        Integer.parseInt(turn),
        "true".equals(data.get("used")),
        stage.get(),
        data.getOrDefault("absent", "").lines().map(Reported::line).toList());
  }

  /// @param anew whether all pods count as not restarted again
  public void save(Rotation rotation, boolean anew) {
    own.change(
        Rotation.configMap(rotation.what()),
        data -> {
          data.put("id", rotation.id());
          data.put("keeps", rotation.back() ? "old" : "new");
          data.put("turn", Integer.toString(rotation.turn()));
          data.put("used", Boolean.toString(rotation.used()));
          data.put("stage", rotation.reached().id());
          data.put("absent", String.join("\n", rotation.absent()));
          if (anew) {
            data.remove(PODS);
          }
        });
  }

  /// Pods that were made until then have not read what is new.
  public Optional<Instant> podsBefore(String name) {
    return Optional.ofNullable(own.data(name).get(PODS))
        .filter(seconds -> seconds.matches("\\d{1,12}"))
        .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)));
  }

  public void savePodsBefore(String name, Instant time) {
    own.change(name, data -> data.put(PODS, Long.toString(time.getEpochSecond())));
  }

  public void delete(String name) {
    own.delete(name);
  }
}
