package io.kubegraft.observe.api;

import static io.kubegraft.cluster.controlplane.KubeadmPermission.OF_KUBEADM_CONFIG;
import static io.kubegraft.cluster.controlplane.KubeadmPermission.OF_KUBELET_CONFIG;
import static io.kubegraft.cluster.controlplane.KubeadmPermission.OF_TOKENS;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.controlplane.KubeadmPermission;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The roles and bindings that `kubeadm upgrade apply` writes each time.
public final class KubeadmPermissions {
  /// The group of admin.conf from 1.29 on, and the name of its binding.
  public static final String CLUSTER_ADMINS = "kubeadm:cluster-admins";

  /// Newer kubeadms add this one, also in patch releases. API servers that they make need it.
  public static final String TO_KUBELETS = "kubeadm:apiserver-kubelet-client";

  private static final String GROUP = "rbac.authorization.k8s.io";
  private static final String API_SERVER = "kube-apiserver-kubelet-client";
  private static final String TOKENS = "Group system:bootstrappers:kubeadm:default-node-token";
  private static final String NODES = "Group system:nodes";

  /// @param name with its namespace, if it has one
  /// @param content its subjects, or its rules
  private record Written(String phase, String kind, String name, Set<String> content) {
    Written(String phase, String kind, String name, String... content) {
      this(phase, kind, name, Set.of(content));
    }

    String path() {
      String[] parts = name.split("/");
      return "/apis/%s/v1/%s%ss/%s"
          .formatted(
              GROUP,
              parts.length > 1 ? "namespaces/" + parts[0] + "/" : "",
              kind.toLowerCase(Locale.ROOT),
              parts[parts.length - 1]);
    }
  }

  private static final List<Written> ALL =
      Stream.of(
              List.of(
                  new Written(OF_TOKENS, "ClusterRole", "kubeadm:get-nodes", "get nodes "),
                  binding("kubeadm:get-nodes", TOKENS),
                  binding("kubeadm:kubelet-bootstrap", TOKENS),
                  binding("kubeadm:node-autoapprove-bootstrap", TOKENS),
                  binding("kubeadm:node-autoapprove-certificate-rotation", NODES),
                  binding(TO_KUBELETS, "User " + API_SERVER)),
              reading(
                  OF_TOKENS,
                  "kube-public/kubeadm:bootstrap-signer-clusterinfo",
                  "cluster-info",
                  "User system:anonymous"),
              reading(
                  OF_KUBEADM_CONFIG,
                  "kube-system/kubeadm:nodes-kubeadm-config",
                  "kubeadm-config",
                  TOKENS,
                  NODES),
              reading(
                  OF_KUBELET_CONFIG,
                  "kube-system/kubeadm:kubelet-config",
                  "kubelet-config",
                  TOKENS,
                  NODES))
          .flatMap(List::stream)
          .toList();

  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;

  /// @param once for one try of a write
  KubeadmPermissions(KubernetesClient client, KubernetesClient once, Writes writes) {
    this.client = client;
    this.once = once;
    this.writes = writes;
  }

  private static Written binding(String name, String subject) {
    return new Written(OF_TOKENS, "ClusterRoleBinding", name, subject);
  }

  private static List<Written> reading(String phase, String name, String map, String... who) {
    return List.of(
        new Written(phase, "Role", name, "get configmaps " + map),
        new Written(phase, "RoleBinding", name, who));
  }

  /// Those that are not as kubeadm writes them.
  public List<KubeadmPermission> changed() {
    return ALL.stream().flatMap(written -> changed(written).stream()).toList();
  }

  private Optional<KubeadmPermission> changed(Written written) {
    Optional<Set<String>> content =
        Optional.ofNullable(client.raw(written.path()))
            .map(text -> client.getKubernetesSerialization().unmarshal(text, JsonNode.class))
            .map(KubeadmPermissions::content);
    return content.map(written.content()::equals).orElse(written.name().equals(TO_KUBELETS))
        ? Optional.empty()
        : Optional.of(
            new KubeadmPermission(
                written.kind() + " " + written.name(), content.isEmpty(), written.phase()));
  }

  private static Set<String> content(JsonNode object) {
    return Stream.concat(
            object
                .path("subjects")
                .valueStream()
                .map(it -> it.path("kind").asText() + " " + it.path("name").asText()),
            object
                .path("rules")
                .valueStream()
                .map(rule ->
                    Stream.of("verbs", "resources", "resourceNames")
                        .map(key ->
                            rule.path(key)
                                .valueStream()
                                .map(JsonNode::asText)
                                .collect(Collectors.joining(",")))
                        .collect(Collectors.joining(" "))))
        .collect(Collectors.toSet());
  }

  /// Creates {@link #TO_KUBELETS}, unless it is there.
  public void letApiServersAskKubelets() {
    bind(TO_KUBELETS, "system:kubelet-api-admin", "User", API_SERVER);
  }

  /// Creates the binding that `kubeadm upgrade apply` adds in 1.29.
  public void bindClusterAdmins() {
    bind(CLUSTER_ADMINS, "cluster-admin", "Group", CLUSTER_ADMINS);
  }

  public boolean bindsClusterAdmins() {
    return once.rbac().clusterRoleBindings().withName(CLUSTER_ADMINS).get() != null;
  }

  private void bind(String name, String role, String kind, String subject) {
    writes.to(
        "ClusterRoleBinding " + name,
        Next.kubectl("get clusterrolebinding " + name),
        () -> {
          var bindings = once.rbac().clusterRoleBindings();
          if (bindings.withName(name).get() == null) {
            bindings
                .resource(
                    new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withNewRoleRef(GROUP, "ClusterRole", role)
                        .addNewSubject(GROUP, kind, subject, null)
                        .build())
                .create();
          }
        });
  }
}
