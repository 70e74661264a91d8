package io.kubegraft.settings;

import io.kubegraft.layout.LayoutFile;
import java.util.Optional;
import java.util.function.Function;

/// Values that Kubespray does not apply either, or that another program overwrites. They are named
/// instead of compared.
public final class Exemptions {
  private Exemptions() {}

  /// Whether its effect depends on Kubespray's version.
  public static boolean isReservation(DesiredValue value) {
    return value.variable().matches("\\w+_reserved|eviction_hard");
  }

  /// Why a value is skipped, as a sentence.
  public static Optional<String> reason(DesiredValue value, ConfigFiles files) {
    Function<String, Optional<String>> live =
        key -> files.get(new DesiredValue(value.subject(), "", key, Optional.empty(), false));
    String key = value.key();
    if (key.startsWith("--oidc-") && live.apply("--authentication-config").isPresent()) {
      return Optional.of(
          "the OIDC flags are skipped: the API server has --authentication-config, which excludes them");
    }
    if (value.subject() == Subject.SYSCTLS
        && !key.endsWith(ConfigFiles.AT_BOOT)
        && live.apply(key).isEmpty()
        && live.apply(key + ConfigFiles.AT_BOOT).isPresent()) {
      return Optional.of(key + " is skipped: the kernel has no such parameter");
    }
    if (key.equals("net.netfilter.nf_conntrack_max")
        && value.isMetBy(live.apply(key + ConfigFiles.AT_BOOT))
        && !value.isMetBy(live.apply(key))) {
      return Optional.of(
          key + " is skipped: kube-proxy overwrites it; use kube_proxy_conntrack_max_per_core");
    }
    if (key.startsWith("net.ipv4.ip_local_reserved_ports")
        && files.config().kubelet().equals(LayoutFile.KUBELET_CONFIG)) {
      return Optional.of(
          "net.ipv4.ip_local_reserved_ports is skipped: Kubespray sets it to the node port range");
    }
    // Later versions always reserve process IDs.
    boolean olderKubespray =
        isReservation(value)
            && files.config().kubelet().equals(LayoutFile.KUBELET_CONFIG)
            && live.apply("systemReserved/pid").isEmpty();
    if (olderKubespray
        && (files.text(Subject.API_SERVER.manifest()).isPresent()
            || (key.contains("Reserved/") && live.apply(key.split("/")[0]).isEmpty()))) {
      return Optional.of(
          value.variable()
              + " is skipped where Kubespray before v2.27 ignores it: on control planes, and without kube_reserved or system_reserved; use kubelet_config_extra_args");
    }
    return Optional.empty();
  }
}
