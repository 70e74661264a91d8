package io.kubegraft.graft.node;

import io.kubegraft.graft.RootedHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/// A node whose programs write down what they are told, in /run/told. Its container runtime does as
/// containerd: it ends a pod's processes, then calls the pod network's plugin, and keeps the pod if
/// that fails. The plugin asks the API, as Calico's does.
final class LeavingHost {
  static final String KUBELET_CONF = "/etc/kubernetes/kubelet.conf";
  private static final byte[] CERTIFICATE = "any bytes".getBytes(StandardCharsets.UTF_8);

  private LeavingHost() {}

  static String ca() {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(CERTIFICATE));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  static RootedHost in(String name, Path folder) {
    RootedHost host = new RootedHost(name, folder);
    String pem =
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getEncoder().encodeToString(CERTIFICATE)
            + "\n-----END CERTIFICATE-----\n";
    host.file(
        KUBELET_CONF,
        "    certificate-authority-data: "
            + Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8))
            + "\n    client-key-data: c2VjcmV0\n");
    host.file("/var/lib/kubelet/config.yaml", "kind: KubeletConfiguration\n");
    host.file("/etc/cni/net.d/10-calico.conflist", "{\"plugins\": [{\"type\": \"calico\"}]}");
    host.file("/proc/mounts", "");
    for (String tool : new String[] {"ip", "ipset", "nft", "umount", "iptables-restore"}) {
      host.tool(tool, "echo \"" + tool + " $*\" >>/run/told\n");
    }
    for (String tool : new String[] {"iptables-save", "ip6tables-save", "sleep"}) {
      host.tool(tool, "exit 0\n");
    }
    host.tool("systemctl", "[ \"$1\" != is-active ] || echo inactive\n");
    host.file("/run/pods/.keep", "");
    host.tool(
        "crictl",
        """
        seconds=${2%s}
        for pod; do :; done
        case $3 in
          pods) ls /run/pods/ ;;
          inspectp)
            state=SANDBOX_READY
            [ ! -e "/run/ended-$pod" ] || state=SANDBOX_NOTREADY
            echo "$(cat "/run/pods/$pod") $state kube-system/$pod" ;;
          stopp)
            : >"/run/ended-$pod"
            grep -q POD "/run/pods/$pod" && grep -q calico /etc/cni/net.d/*.conflist || exit 0
            echo "plugin may take $seconds s for $pod" >>/run/told
            if ! words=$(plugin); then
              echo 'time="now" level=fatal msg="stopping the pod sandbox: rpc error: code = Unknown desc = '"$words"'"' >&2
              exit 1
            fi
            echo "plugin released $pod" >>/run/told ;;
          rmp) rm "/run/pods/$pod" ;;
        esac
        """);
    pluginWorksIf(host, "true");
    return host;
  }

  /// @param network `POD` for one of its own, `NODE` for the host's
  static void pod(RootedHost host, String name, String network) {
    host.file("/run/pods/" + name, network);
  }

  static void pluginWorksIf(RootedHost host, String condition) {
    host.tool(
        "plugin",
        condition
            + " || { printf '%s\\n' 'failed to destroy network for sandbox \\\"7f\\\": plugin"
            + " type=\\\"calico\\\" failed (delete): connection refused'; exit 1; }\n");
  }

  static String told(RootedHost host) {
    return host.has("/run/told") ? host.text("/run/told") : "";
  }
}
