package io.kubegraft.cluster.certificates;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// What a certificate on a host is for.
public enum CertificateUse {
  CA,
  APISERVER,
  /// With which an API server asks itself. It makes one when it starts, and has it only in memory.
  APISERVER_LOOPBACK,
  APISERVER_KUBELET_CLIENT,
  APISERVER_ETCD_CLIENT,
  FRONT_PROXY_CLIENT,
  ETCD_SERVER,
  ETCD_PEER,
  /// Of etcdctl, or of a pod network.
  ETCD_CLIENT,
  ADMIN,
  SUPER_ADMIN,
  /// A copy of an administrator's kubeconfig in a home folder.
  ADMIN_COPY,
  CONTROLLER_MANAGER,
  SCHEDULER,
  KUBELET_CLIENT,
  KUBELET_SERVING;

  /// How people and programs call it: `apiserver-etcd-client`.
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static CertificateUse of(String id) {
    return valueOf(id.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /// Whether its host drops out of the cluster, or kubegraft can't ask there, once it has expired.
  public boolean isVital() {
    return switch (this) {
      case APISERVER,
          APISERVER_LOOPBACK,
          APISERVER_ETCD_CLIENT,
          ETCD_SERVER,
          ETCD_PEER,
          ADMIN,
          CONTROLLER_MANAGER,
          SCHEDULER,
          KUBELET_CLIENT ->
          true;
      case CA,
          APISERVER_KUBELET_CLIENT,
          FRONT_PROXY_CLIENT,
          ETCD_CLIENT,
          SUPER_ADMIN,
          ADMIN_COPY,
          KUBELET_SERVING ->
          false;
    };
  }

  public boolean isOfEtcd() {
    return this == ETCD_SERVER
        || this == ETCD_PEER
        || this == ETCD_CLIENT
        || this == APISERVER_ETCD_CLIENT;
  }

  /// Whether programs may check it that kubegraft does not restart.
  public boolean isCheckedByOthers() {
    return this == APISERVER
        || this == FRONT_PROXY_CLIENT
        || this == ETCD_SERVER
        || this == ETCD_PEER;
  }

  /// Every {@link #reader}.
  public static Stream<String> readers() {
    return Stream.of(values()).flatMap(use -> use.reader().stream());
  }

  /// The static pod that reads it only when it starts.
  public Optional<String> reader() {
    if (this == CONTROLLER_MANAGER) {
      return Optional.of("kube-controller-manager");
    }
    return this == SCHEDULER ? Optional.of("kube-scheduler") : Optional.empty();
  }
}
