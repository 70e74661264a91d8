package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Has the API server store objects again: it does so for a patch that changes nothing, if an
/// object is not encrypted with its first key.
public final class StoredObjects {

  private final KubernetesClient client;
  private final Writes writes;
  private final Patches patches;

  StoredObjects(KubernetesClient client, Writes writes, Patches patches) {
    this.client = client;
    this.writes = writes;
    this.patches = patches;
  }

  /// @param resources as an EncryptionConfiguration names them
  /// @param told of each object that is done
  /// @return what the server has refused, a line for each
  public List<String> rewrite(List<String> resources, Consumer<String> told) {
    List<String> refused = new ArrayList<>();
    Set<String> done = new HashSet<>();
    List<String> versions = new ArrayList<>(List.of("v1"));
    client
        .getApiGroups()
        .getGroups()
        .forEach(group -> group.getVersions().forEach(it -> versions.add(it.getGroupVersion())));
    for (String version : versions) {
      String group = version.contains("/") ? version.substring(0, version.indexOf('/')) : "";
      if (resources.stream().anyMatch(named -> names(named, "", group))) {
        // An aggregated API that is down has nothing in this etcd; if it had, the caller sees that.
        trying(
            version,
            refused,
            () -> {
              for (APIResource kind : kinds(version)) {
                if (resources.stream().anyMatch(named -> names(named, kind.getName(), group))
                    && done.add(kind.getName() + "." + group)) {
                  trying(kind.getName(), refused, () -> rewrite(version, kind, refused, told));
                }
              }
            });
      }
    }
    return refused;
  }

  private List<APIResource> kinds(String version) {
    APIResourceList list = client.getApiResources(version);
    return list == null
        ? List.of()
        : list.getResources().stream()
            .filter(it -> it.getVerbs().containsAll(List.of("list", "patch")))
            .toList();
  }

  /// @param named such as `secrets`, `widgets.example.org`, `*.apps`, `*.` or `*.*`
  /// @param resource empty for any of the group
  static boolean names(String named, String resource, String group) {
    String[] parts = named.split("\\.", 2);
    String ofGroup = parts.length == 1 ? "" : parts[1];
    return (resource.isEmpty() || parts[0].equals("*") || parts[0].equals(resource))
        && (ofGroup.equals("*") || ofGroup.equals(group));
  }

  private void rewrite(
      String version, APIResource kind, List<String> refused, Consumer<String> told) {
    var objects =
        client.genericKubernetesResources(ResourceDefinitionContext.fromApiResource(version, kind));
    boolean namespaced = kind.getNamespaced();
    for (List<String> name :
        Pages.of(
            namespaced ? objects.inAnyNamespace() : objects,
            it ->
                List.of(
                    FromApi.text(it.getMetadata().getNamespace()), it.getMetadata().getName()))) {
      String what = kind.getName() + " " + String.join("/", namespaced ? name : name.subList(1, 2));
      var one =
          (namespaced ? objects.inNamespace(name.getFirst()) : objects).withName(name.getLast());
      trying(
          what,
          refused,
          () ->
              writes.to(what, Next.kubegraft("status"), () -> patches.mergeIfThere(one, Map.of())));
      told.accept(what);
    }
  }

  private static void trying(String what, List<String> refused, Runnable request) {
    try {
      request.run();
    } catch (KubernetesClientException e) {
      if (e.getCode() <= 0) {
        throw e;
      }
      refused.add(what + ": " + ApiWords.of(e));
    }
  }
}
