package io.kubegraft.plan.node;

import io.kubegraft.cluster.node.NodeModel.ModelFile;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.MadeFile;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The nginx through which a worker's kubelet and kube-proxy reach the API servers, as a static pod
/// of the name and at the place that Kubespray gives it: so Kubespray, and kubegraft where it
/// brings a proxy up to date, find in it what they look for.
///
/// @param servers host:port of the API servers
/// @param port at which it listens on 127.0.0.1
/// @param both whether it listens on ::1, too
public record LocalProxy(List<String> servers, String port, boolean both, String image) {
  public static final String CONFIGURATION = "/etc/nginx/nginx.conf";

  public static final String MANIFEST = "/etc/kubernetes/manifests/nginx-proxy.yml";

  /// Kubespray's in v2.31. Older ones had older ones; any will do.
  private static final String USUAL_IMAGE = "docker.io/library/nginx:1.28.2-alpine";

  private static final String REPOSITORY = "/library/nginx:";

  public LocalProxy {
    servers = List.copyOf(servers);
  }

  /// Kubespray brings it to every host of kube_node, control planes among them, from whichever
  /// registry the site uses. Its tags have ended in `-alpine` since 2.20.
  ///
  /// @param images that a host has
  public static String image(Collection<String> images) {
    return found(images).orElse(USUAL_IMAGE);
  }

  /// One of these that will do.
  public static Optional<String> found(Collection<String> images) {
    return images.stream()
        .filter(image -> image.contains(REPOSITORY))
        .max(
            Comparator.comparing((String image) -> image.endsWith("-alpine"))
                .thenComparing(Comparator.naturalOrder()));
  }

  /// Whether a URL leads to the host that uses it.
  public static boolean isLoopback(String url) {
    String host = HostPort.hostOfUrl(url);
    return host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
  }

  public List<MadeFile> files() {
    return List.of(
        new MadeFile(file("/etc/nginx", ModelFile.Kind.FOLDER, "700", ""), ""),
        made(CONFIGURATION, "755", configuration()),
        made(MANIFEST, "640", manifest()));
  }

  private static MadeFile made(String path, String mode, String text) {
    return new MadeFile(file(path, ModelFile.Kind.FILE, mode, text), text);
  }

  private static ModelFile file(String path, ModelFile.Kind kind, String mode, String text) {
    return new ModelFile(
        path,
        kind,
        mode,
        "root",
        "root",
        text.getBytes(StandardCharsets.UTF_8).length,
        Optional.empty());
  }

  public String configuration() {
    return """
    # This node's way to the API servers. An open connection ends 10 s after a reload.
    worker_processes 2;
    worker_rlimit_nofile 16384;
    worker_shutdown_timeout 10s;
    error_log stderr notice;

    events {
      worker_connections 8192;
    }

    stream {
      upstream kube_apiserver {
        least_conn;
    %s
      }

      server {
        listen 127.0.0.1:%s;
    %s    proxy_pass kube_apiserver;
        proxy_connect_timeout 1s;
        proxy_timeout 10m;
      }
    }
    """
        .formatted(
            servers.stream()
                .map(server -> "    server " + server + ";")
                .collect(Collectors.joining("\n")),
            port,
            both ? "    listen [::1]:" + port + ";\n" : "");
  }

  /// The annotation tells one configuration from another: with the next the kubelet starts the pod
  /// anew.
  public String manifest() {
    return """
    apiVersion: v1
    kind: Pod
    metadata:
      name: nginx-proxy
      namespace: kube-system
      labels:
        k8s-app: kube-nginx
      annotations:
        nginx-cfg-checksum: "%s"
    spec:
      priorityClassName: system-node-critical
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      containers:
      - name: nginx-proxy
        image: %s
        imagePullPolicy: IfNotPresent
        resources:
          requests: {cpu: 25m, memory: 32M}
        volumeMounts:
        - {name: etc-nginx, mountPath: /etc/nginx, readOnly: true}
      volumes:
      - name: etc-nginx
        hostPath: {path: /etc/nginx}
    """
        .formatted(Integer.toHexString(configuration().hashCode()), image);
  }
}
