package io.kubegraft.layout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.inventory.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The files of the first control plane. Every other node gets a copy of its node files.
///
/// @param resolvConf the file whose DNS servers pods outside the cluster's DNS use
public record NodeTemplates(Blueprint blueprint, String resolvConf) {
  static final String SOCKET = "unix:///var/run/containerd/containerd.sock";

  /// NetworkManager would otherwise remove the routes and addresses of these interfaces.
  public static final LayoutFile UNMANAGED_DEVICES =
      new LayoutFile(
          "/etc/NetworkManager/conf.d/calico.conf",
          "644",
          Stream.of(
                  "cali*",
                  "tunl*",
                  "vxlan.calico",
                  "flannel*",
                  "cilium_*",
                  "lxc*",
                  "kube-ipvs0",
                  "nodelocaldns")
              .map("interface-name:"::concat)
              .collect(Collectors.joining(";", "[keyfile]\nunmanaged-devices+=", "\n")));

  private static final String KUBELET_UNIT =
      """
      [Unit]
      Description=kubelet
      Wants=containerd.service
      After=containerd.service

      [Service]
      EnvironmentFile=-/etc/kubernetes/kubelet.env
      ExecStart=/usr/local/bin/kubelet $KUBE_LOG_LEVEL $KUBELET_ADDRESS $KUBELET_HOSTNAME $KUBELET_ARGS
      Restart=always
      RestartSec=10s

      [Install]
      WantedBy=multi-user.target
      """;

  public List<LayoutFile> files() {
    List<LayoutFile> files = new ArrayList<>();
    ObjectNode kubelet = blueprint.backup().map(this::restoredKubelet).orElseGet(this::kubelet);
    files.addAll(new KubeadmTemplate(blueprint).files(kubelet));
    files.add(
        new LayoutFile(
            LayoutFile.KUBELET_CONFIG,
            "600",
            YamlTree.print(
                kubelet.deepCopy().put("address", blueprint.firstHost().ip().orElseThrow()))));
    files.add(new LayoutFile("/etc/kubernetes/kubelet.env", "600", kubeletEnv()));
    files.add(new LayoutFile("/etc/systemd/system/kubelet.service", "644", KUBELET_UNIT));
    files.add(
        new LayoutFile(
            "/etc/crictl.yaml",
            "644",
            "runtime-endpoint: %1$s\nimage-endpoint: %1$s\ntimeout: 30\n".formatted(SOCKET)));
    return files;
  }

  private ObjectNode restoredKubelet(BackedUpCluster backup) {
    ObjectNode config = backup.kubelet();
    config.remove(List.of("address", "providerID"));
    if (blueprint.settings().implied().contains(Setting.KUBELET_FAIL_CGROUP_V1)) {
      config.put(Setting.KUBELET_FAIL_CGROUP_V1.key(), false);
    }
    return config.put("resolvConf", resolvConf);
  }

  /// Ubuntu's unattended-upgrades limits logind's shutdown delay to 30 s. A kubelet that asks for
  /// more gets no graceful shutdown at all.
  private ObjectNode kubelet() {
    Settings settings = blueprint.settings();
    ObjectNode config =
        YamlTree.parse(
            """
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            authentication:
              anonymous: {enabled: false}
              webhook: {enabled: true}
              x509: {clientCAFile: /etc/kubernetes/ssl/ca.crt}
            authorization: {mode: Webhook}
            staticPodPath: /etc/kubernetes/manifests
            cgroupDriver: systemd
            kubeletCgroups: /system.slice/kubelet.service
            protectKernelDefaults: true
            rotateCertificates: true
            readOnlyPort: 0
            shutdownGracePeriod: 30s
            shutdownGracePeriodCriticalPods: 10s
            kubeReserved: {ephemeral-storage: 500Mi, pid: "1000"}
            systemReserved: {ephemeral-storage: 500Mi, pid: "1000"}
            """);
    config
        .put("containerRuntimeEndpoint", SOCKET)
        .put("resolvConf", resolvConf)
        .put("clusterDomain", settings.text(Setting.DNS_DOMAIN))
        .putArray("clusterDNS")
        .add(
            settings.isOn(Setting.ENABLE_NODELOCALDNS)
                ? settings.text(Setting.NODELOCALDNS_IP)
                : blueprint.serviceAddress(3));
    settings
        .gates(SettingPlace.KUBELET)
        .forEach((name, on) -> config.withObjectProperty("featureGates").put(name, on));
    return YamlTree.with(config, settings.keysOf(SettingPlace.KUBELET));
  }

  private String kubeletEnv() {
    HostSpec host = blueprint.firstHost();
    String arguments =
        Stream.concat(
                Stream.of(
                    "--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf",
                    "--config=" + LayoutFile.KUBELET_CONFIG,
                    "--kubeconfig=/etc/kubernetes/kubelet.conf",
                    "--runtime-cgroups=/system.slice/containerd.service"),
                blueprint.settings().list(Setting.KUBELET_CUSTOM_FLAGS).stream())
            .map(flag -> flag.replaceAll("[\"\\\\`$]", "\\\\$0"))
            .collect(Collectors.joining(" "));
    return """
    KUBE_LOG_LEVEL="--v=2"
    KUBELET_ADDRESS="--node-ip=%s"
    KUBELET_HOSTNAME="--hostname-override=%s"
    KUBELET_ARGS="%s"
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    """
        .formatted(host.ip().orElseThrow(), host.nodeName(), arguments);
  }
}
