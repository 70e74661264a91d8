package io.kubegraft.layout;

import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.backup.BackupManifest;
import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Blueprints from inventories and variables, as an operator writes them.
public final class Blueprints {
  /// A host named `hN` has the address 10.0.0.N.
  public static final String THREE_HOSTS = inventory("h1", "h1", "h4 h5");

  private Blueprints() {}

  public static String inventory(String controlPlanes, String etcd, String workers) {
    return "[kube_control_plane]\n%s\n[etcd]\n%s\n[kube_node]\n%s\n"
        .formatted(controlPlanes, etcd, workers)
        .replaceAll("h(\\d+) ?", "h$1 ip=10.0.0.$1\n");
  }

  /// @param variables the entries of a YAML dictionary in flow style
  public static Inventory read(String ini, String variables) {
    try {
      Path file = Files.createTempFile("inventory", ".ini");
      try {
        Files.writeString(file, ini);
        return InventoryReader.read(List.of(file), List.of("{" + variables + "}"));
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Blueprint of(String variables) {
    return Blueprint.of(read(THREE_HOSTS, variables), Blueprint.DEFAULT_VERSION, Optional.empty());
  }

  /// The files of a plain kubeadm control plane at 10.0.0.9, whose API server was edited by hand.
  public static Map<String, String> kubeadmFiles() {
    Map<String, String> files = new HashMap<>();
    for (String name :
        "ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key apiserver.crt apiserver.key etcd/ca.crt etcd/ca.key etcd/peer.key"
            .split(" ", -1)) {
      files.put("/etc/kubernetes/pki/" + name, name);
    }
    files.put("/etc/keys/encryption.yaml", "a key");
    files.put(
        "/etc/kubernetes/admin.conf", "clusters: [{cluster: {server: 'https://10.0.0.9:6443'}}]");
    files.put(
        "/var/lib/kubelet/config.yaml", "{clusterDomain: corp.local, clusterDNS: [10.96.0.10]}");
    files.put(
        "/etc/kubernetes/manifests/etcd.yaml",
        "- --advertise-client-urls=https://10.0.0.9:2379\n- --quota-backend-bytes=8000000000");
    files.put(
        "/etc/kubernetes/manifests/kube-apiserver.yaml",
        """
        spec:
          containers:
          - command:
            - --advertise-address=10.0.0.9
            - --etcd-servers=https://127.0.0.1:2379
            - --service-cluster-ip-range=10.96.0.0/12
            - --encryption-provider-config=/etc/keys/encryption.yaml
            - --oidc-ca-file=/etc/kubernetes/pki/ca.crt
            volumeMounts: [{name: keys, mountPath: /etc/keys}, {name: k8s-certs, mountPath: /etc/kubernetes/pki}]
          volumes: [{name: keys, hostPath: {path: /etc/keys}}, {name: k8s-certs, hostPath: {path: /etc/kubernetes/pki}}]
        """);
    files.put(
        "/etc/kubernetes/manifests/kube-controller-manager.yaml",
        "spec: {containers: [{command: [--cluster-cidr=10.244.0.0/16]}]}");
    files.put(
        "/etc/kubernetes/manifests/kube-scheduler.yaml",
        "spec: {containers: [{image: 'mirror.test/k8s/kube-scheduler:v1.33.2'}]}");
    return files;
  }

  /// A certificate's text is its fingerprint.
  public static BackedUpCluster backup(Map<String, String> files, String... moreKeys) {
    SortedMap<String, StoredKeys.Revisions> keys = new TreeMap<>();
    for (String key :
        List.of(
            "minions/h9",
            "minions/h4",
            "minions/h5",
            "pods/default/old",
            "leases/kube-system/kubegraft")) {
      keys.put("/registry/" + key, new StoredKeys.Revisions(1, 1));
    }
    for (String key : moreKeys) {
      keys.put("/registry/" + key, new StoredKeys.Revisions(1, 1));
    }
    BackupManifest manifest =
        new BackupManifest(
            1,
            "id",
            "prod",
            "2026-01-01T00:00:00Z",
            "v1.33.2",
            "3.5.21",
            500,
            List.of("h9"),
            Map.of());
    return new BackedUpCluster(
        new BackupContents("prod.tar.gpg", manifest, 1000, new StoredKeys(keys), List.of()),
        Map.of("h9", files),
        pem -> List.of(new BackedUpCluster.Certificate(pem, Set.of("api.corp.test"))));
  }
}
