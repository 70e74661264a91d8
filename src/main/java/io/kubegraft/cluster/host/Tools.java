package io.kubegraft.cluster.host;

import java.util.List;
import java.util.stream.Stream;

/// Commands that a host is asked about, and by what it is to be which of them it must have.
public final class Tools {
  /// Those that neither kubelet nor we can do without. Of kubeadm's own preflight list these are
  /// errors: ip, iptables, mount, nsenter.
  public static final List<String> OF_A_NODE =
      List.of("gzip", "ip", "iptables", "modprobe", "mount", "nsenter", "sysctl", "tar");

  /// kubeadm checks for it below Kubernetes 1.32, but only kube-proxy runs it, from its own image.
  public static final String CONNTRACK = "conntrack";

  /// kubeadm asks for it from Kubernetes 1.33 on.
  public static final String LOSETUP = "losetup";

  /// What installs the others.
  public static final List<String> PACKAGE_MANAGERS = List.of("apt-get", "dnf", "yum", "zypper");

  /// Where nothing but etcd is brought, which comes as files.
  public static final List<String> TO_COPY = List.of("gzip", "tar");

  /// Where etcd's certificates are signed, and where they are judged.
  public static final List<String> FOR_CERTIFICATES = List.of("openssl");

  /// Packages that Kubespray installs on nodes (roles/system_packages), by the names of all
  /// families; without those that only Ansible's modules need, and those of {@link #OF_A_NODE}.
  /// With ca-certificates, which makes the copied CAs count.
  public static final List<String> PACKAGES =
      List.of(
          "apparmor",
          "apparmor-parser",
          "bash-completion",
          "ca-certificates",
          "conntrack",
          "conntrack-tools",
          "container-selinux",
          "curl",
          "device-mapper",
          "device-mapper-libs",
          "e2fsprogs",
          "ebtables",
          "ipset",
          "iputils",
          "iputils-ping",
          "ipvsadm",
          "libseccomp",
          "libseccomp2",
          "mergerfs",
          "nftables",
          "nss",
          "openssl",
          "rsync",
          "socat",
          "unzip",
          "xfsprogs",
          "zstd");

  private Tools() {}

  /// All that any host is asked about.
  public static List<String> all() {
    return Stream.of(
            OF_A_NODE, List.of(CONNTRACK, LOSETUP), TO_COPY, FOR_CERTIFICATES, PACKAGE_MANAGERS)
        .flatMap(List::stream)
        .distinct()
        .toList();
  }
}
