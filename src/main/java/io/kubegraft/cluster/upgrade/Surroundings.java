package io.kubegraft.cluster.upgrade;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// What else of a cluster an upgrade concerns.
///
/// @param dns its CoreDNS; empty if there is no Deployment kube-system/coredns
/// @param alpha kinds of objects that are stored, and that only an alpha API serves
/// @param storageDrivers names of its CSI drivers
/// @param acceptsCgroup1 whether ConfigMap kubelet-config says `failCgroupV1: false`
/// @param caEnds the last day of its CA, if that is within a year
/// @param falseMembers pods that kubeadm would take for members of etcd
/// @param isKubeProxyAlwaysPulled whether its pods have `imagePullPolicy: Always`
public record Surroundings(
    Optional<Dns> dns,
    List<StoredAlpha> alpha,
    List<String> storageDrivers,
    boolean acceptsCgroup1,
    Optional<LocalDate> caEnds,
    List<String> falseMembers,
    boolean isKubeProxyAlwaysPulled) {
  public Surroundings {
    alpha = List.copyOf(alpha);
    storageDrivers = List.copyOf(storageDrivers);
    falseMembers = List.copyOf(falseMembers);
  }

  /// @param images of the Deployments and of their pods: more than one during a rollout
  /// @param manager who would put its own image back, such as `Helm`
  /// @param isDual whether it has the second Deployment of Kubespray's `dns_mode: coredns_dual`
  /// @param isAlwaysPulled whether its pods have `imagePullPolicy: Always`
  public record Dns(
      List<String> images, Optional<String> manager, boolean isDual, boolean isAlwaysPulled) {
    public Dns {
      images = List.copyOf(images);
    }

    public Dns(List<String> images, Optional<String> manager) {
      this(images, manager, false, false);
    }
  }

  /// @param groupVersion such as `scheduling.k8s.io/v1alpha2`
  public record StoredAlpha(String groupVersion, String resource) {}
}
