package io.kubegraft.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.release.Minor;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// kubeadm's ClusterConfiguration for a rebuilt cluster. Flags and mounts come from the static pods
/// that ran: these have any hand edits, and only Kubespray keeps a configuration file at all.
final class RestoredConfiguration {
  private static final Map<String, String> COMPONENTS =
      new TreeMap<>(
          Map.of(
              "apiServer",
              "kube-apiserver",
              "controllerManager",
              "kube-controller-manager",
              "scheduler",
              "kube-scheduler"));

  /// Flags that kubeadm derives from the host or from other fields.
  private static final Pattern DERIVED_FLAG =
      Pattern.compile(
          "(advertise-address|secure-port|etcd-(servers|servers-overrides|cafile|certfile|keyfile)|(authentication-|authorization-)?kubeconfig)=.*"
              + "|bind-address=(?!0\\.0\\.0\\.0$|::$).*|(?!oidc-|kubelet-certificate-authority|service-account-key-file)[\\w-]+=/etc/kubernetes/ssl/(ca|sa|apiserver[\\w-]*|front-proxy-\\w+)\\.\\w+");

  private static final Pattern DERIVED_VOLUME =
      Pattern.compile(
          "k8s-certs|ca-certs|kubeconfig|flexvolume-dir|etcd-certs-\\d+|etc-pki.*|.*-ca-certificates");

  private RestoredConfiguration() {}

  /// @param file the text of a control plane's file by its path; empty if there is none
  static ObjectNode of(
      UnaryOperator<String> file, String name, Minor kubernetes, String dnsDomain) {
    boolean v1beta4 = kubernetes.compareTo(Blueprint.OLDEST) >= 0;
    ObjectNode cluster =
        YamlTree.documents(file.apply(LayoutFile.KUBEADM_CONFIG)).stream()
            .map(YamlTree::parse)
            .filter(it -> it.path("kind").asText().equals("ClusterConfiguration"))
            .findFirst()
            .orElseGet(() ->
                YamlTree.object()
                    .put("kind", "ClusterConfiguration")
                    .put("clusterName", name)
                    .put(
                        "controlPlaneEndpoint",
                        YamlTree.parse(file.apply("/etc/kubernetes/admin.conf"))
                            .at("/clusters/0/cluster/server")
                            .asText()
                            .replaceFirst(".*//", "")));
    cluster
        .put("apiVersion", v1beta4 ? KubeadmTemplate.V1BETA4 : "kubeadm.k8s.io/v1beta3")
        .put("certificatesDir", LayoutFile.CERTIFICATES);
    ObjectNode networking = cluster.withObjectProperty("networking").put("dnsDomain", dnsDomain);
    COMPONENTS.forEach((field, binary) -> {
      JsonNode pod =
          YamlTree.parse(inLayout(file.apply("/etc/kubernetes/manifests/" + binary + ".yaml")))
              .path("spec");
      ObjectNode component =
          cluster
              .withObjectProperty(field)
              .remove(List.of("timeoutForControlPlane", "extraArgs", "extraVolumes"));
      cluster.put(
          "imageRepository", pod.at("/containers/0/image").asText().replaceFirst("/[^/]*$", ""));
      for (String[] flag : flags(pod)) {
        if (flag[0].matches("cluster-cidr|service-cluster-ip-range")) {
          networking.put(flag[0].equals("cluster-cidr") ? "podSubnet" : "serviceSubnet", flag[1]);
        } else if (v1beta4) {
          component
              .withArrayProperty("extraArgs")
              .addObject()
              .put("name", flag[0])
              .put("value", flag[1]);
        } else {
          component.withObjectProperty("extraArgs").put(flag[0], flag[1]);
        }
      }
      addVolumes(component, pod);
    });
    return cluster;
  }

  /// Pods mount the directory of certificates only under Kubespray's name for it.
  static String inLayout(String text) {
    return text.replace("/etc/kubernetes/pki", LayoutFile.CERTIFICATES);
  }

  private static List<String[]> flags(JsonNode pod) {
    return Stream.of("command", "args")
        .flatMap(list -> pod.at("/containers/0/" + list).valueStream())
        .map(JsonNode::asText)
        .filter(word -> word.startsWith("--"))
        .map(word -> word.substring(2) + (word.contains("=") ? "" : "=true"))
        .filter(flag -> !DERIVED_FLAG.matcher(flag).matches())
        .map(flag -> flag.split("=", 2))
        .toList();
  }

  private static void addVolumes(ObjectNode component, JsonNode pod) {
    for (JsonNode mount : pod.at("/containers/0/volumeMounts")) {
      String name = mount.path("name").asText();
      pod.path("volumes")
          .valueStream()
          .filter(volume ->
              volume.path("name").asText().equals(name)
                  && volume.has("hostPath")
                  && !DERIVED_VOLUME.matcher(name).matches())
          .forEach(volume ->
              component
                  .withArrayProperty("extraVolumes")
                  .addObject()
                  .put("name", name)
                  .put("hostPath", volume.at("/hostPath/path").asText())
                  .put("mountPath", mount.path("mountPath").asText())
                  .put("readOnly", mount.path("readOnly").asBoolean())
                  // A backup has no log directories.
                  .put(
                      "pathType",
                      volume
                          .at("/hostPath/type")
                          .asText()
                          .replaceFirst("^Directory$", "DirectoryOrCreate")));
    }
  }
}
