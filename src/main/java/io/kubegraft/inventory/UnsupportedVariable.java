package io.kubegraft.inventory;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A Kubespray variable that asks for something that `create` does not do.
public record UnsupportedVariable(String name, Origin origin, Consequence consequence) {
  /// What it means to ignore it.
  public enum Consequence {
    /// The feature can be added later.
    MISSING_FEATURE,
    WEAKER_SECURITY,
    PERMANENT
  }

  /// Other names are the operator's own variables.
  private static final Pattern OF_KUBESPRAY =
      Pattern.compile(
          "(kube|kubelet|kubeadm|kubernetes|kubectl|kubeconfig|k8s|etcd|containerd|calico|typha|cilium|flannel"
              + "|coredns|dns|nodelocaldns|loadbalancer|apiserver|audit|authorization|tls|resolvconf|metrics_server"
              + "|eviction|scheduler|controller_manager|auto_renew|preinstall|ipv[46])_\\w+"
              + "|\\w+_enabled|enable_(dual_stack|nodelocaldns|coredns|dns)\\w*|deploy_(coredns|netchecker)"
              + "|system_(reserved|\\w+_reserved)|(external_)?cloud_provider|container_manager|bin_dir"
              + "|remove_anonymous_access|peer_with_router|nameservers|searchdomains|https_proxy_cert_file");

  /// Read elsewhere, derived from other variables, or only about how Kubespray itself works.
  private static final Pattern IRRELEVANT =
      Pattern.compile(
          "kube_override_hostname|etcd_(member_name|address|access_address)|\\w+_checksums?|\\w+_ipv6"
              + "|(ansible|kubegraft|docker|kube_ovn|kube_router)_\\w+|metallb_speaker_enabled"
              + "|kube_(owner|log_level|cert_group|apiserver_ip|(script|token|manifest|users)_dir)"
              + "|kubeadm_(certificate_key|patches_dir)|coredns_k8s_external_zone|nodelocaldns_second\\w+"
              + "|loadbalancer_apiserver_healthcheck_port|custom_cni_chart_repository_name|containerd_static_binary");

  /// The value that describes what `create` does. For any other variable that is false or empty.
  private static final Map<String, String> BUILT_IN =
      Map.ofEntries(
          Map.entry("bin_dir", "/usr/local/bin"),
          Map.entry("kube_config_dir", "/etc/kubernetes"),
          Map.entry("kube_cert_dir", "/etc/kubernetes/ssl"),
          Map.entry("etcd_data_dir", "/var/lib/etcd"),
          Map.entry("etcd_deployment_type", "host"),
          Map.entry("container_manager", "containerd"),
          Map.entry("containerd_storage_dir", "/var/lib/containerd"),
          Map.entry("kubelet_cgroup_driver", "systemd"),
          Map.entry("kubelet_protect_kernel_defaults", "true"),
          Map.entry("kubelet_rotate_certificates", "true"),
          Map.entry("kube_api_anonymous_auth", "true"),
          Map.entry("authorization_modes", "['node', 'rbac']"),
          Map.entry("kube_apiserver_port", "6443"),
          Map.entry("loadbalancer_apiserver_port", "6443"),
          Map.entry("loadbalancer_apiserver_type", "nginx"),
          Map.entry("k8s_image_pull_policy", "ifnotpresent"),
          Map.entry("ipv4_stack", "true"),
          Map.entry("dns_mode", "coredns"),
          Map.entry("deploy_coredns", "true"),
          Map.entry("resolvconf_mode", "none"),
          Map.entry("nodelocaldns_health_port", "9254"),
          Map.entry("metrics_server_kubelet_insecure_tls", "true"),
          Map.entry("preinstall_selinux_state", "permissive"),
          Map.entry("calico_cni_name", "k8s-pod-network"),
          Map.entry("calico_datastore", "kdd"),
          Map.entry("calico_pool_blocksize", "26"),
          Map.entry("calico_network_backend", "vxlan"),
          Map.entry("calico_vxlan_mode", "always"),
          Map.entry("calico_ipip_mode", "never"),
          Map.entry("cilium_ipam_mode", "cluster-pool"),
          Map.entry("cilium_tunnel_mode", "vxlan"),
          Map.entry("cilium_identity_allocation_mode", "crd"),
          Map.entry("flannel_backend_type", "vxlan"));

  private static final Pattern PERMANENT =
      Pattern.compile(
          "bin_dir|kube_(config|cert)_dir|container_manager|containerd_storage_dir|kubelet_cgroup_driver"
              + "|etcd_(data_dir|deployment_type|kubeadm_enabled|events_cluster_\\w+)|kube_apiserver_port"
              + "|enable_dual_stack_networks|ipv[46]_stack|(external_)?cloud_provider|kube_external_ca_mode"
              + "|calico_(datastore|pool_blocksize|pool_cidr|network_backend|vxlan_mode|ipip_mode)"
              + "|cilium_(ipam|tunnel|identity_allocation)_mode|flannel_backend_type|kube_vip_bgp_enabled");

  private static final Pattern SECURITY =
      Pattern.compile(
          "kube_api_anonymous_auth|remove_anonymous_access|authorization_modes|kube_pod_security_use_default"
              + "|podsecuritypolicy_enabled|kube_apiserver_(admission_\\w+|bind_address|use_authorization_config_file)"
              + "|kube_webhook_(token_auth|authorization)|(etcd_)?tls_\\w+|kubernetes_audit_webhook"
              + "|kubelet_(systemd_hardening|rotate_server_certificates)|kube_proxy_nodeport_addresses(_cidr)?"
              + "|calico_wireguard_enabled|cilium_(encryption_enabled|enable_host_firewall)"
              + "|preinstall_selinux_state|metrics_server_kubelet_insecure_tls|kube_asymmetric_encryption_algorithm");

  /// Whether a rebuild lacks it, too. A backup has the objects, and the configuration of the
  /// control plane and the kubelet.
  public boolean concernsHosts() {
    return name.matches(
        "(etcd|container|containerd|kube_vip|preinstall|resolvconf|auto_renew)_\\w+|\\w+_dir"
            + "|kubelet_(cgroup_driver|systemd_hardening)|kube_apiserver_port|(external_)?cloud_provider|calico_datastore|cilium_identity_allocation_mode");
  }

  /// All of an inventory, by name.
  public static List<UnsupportedVariable> in(Inventory given, ClusterSpec spec, Settings settings) {
    Inventory inventory = given.withKubesprayGroups();
    Set<String> supported =
        Stream.of(Setting.values()).map(Setting::variable).collect(Collectors.toSet());
    Set<List<Object>> seen = new HashSet<>();
    Map<String, UnsupportedVariable> found = new TreeMap<>();
    for (String host : spec.namesWithRole()) {
      inventory
          .merged(host)
          .forEach((name, written) -> {
            if (seen.add(List.of(name, written.origin()))
                && !supported.contains(name)
                && OF_KUBESPRAY.matcher(name).matches()
                && !IRRELEVANT.matcher(name).matches()
                && !isOfDisabledFeature(name, settings)
                && asksForMore(inventory, host, name, written.value())) {
              found.putIfAbsent(
                  name, new UnsupportedVariable(name, written.origin(), consequence(name)));
            }
          });
    }
    return List.copyOf(found.values());
  }

  private static boolean isOfDisabledFeature(String name, Settings settings) {
    Map<String, Boolean> features =
        Map.of(
            "calico_", settings.network().equals("calico"),
            "typha_", settings.network().equals("calico"),
            "cilium_", settings.network().equals("cilium"),
            "flannel_", settings.network().equals("flannel"),
            "kube_vip_", settings.isOn(Setting.KUBE_VIP_ENABLED),
            "nodelocaldns_", settings.isOn(Setting.ENABLE_NODELOCALDNS),
            "audit_", settings.isOn(Setting.KUBERNETES_AUDIT),
            "metrics_server_", settings.isOn(Setting.METRICS_SERVER_ENABLED));
    return features.entrySet().stream()
        .anyMatch(it -> name.startsWith(it.getKey()) && !it.getValue());
  }

  private static boolean asksForMore(
      Inventory inventory, String host, String name, Object written) {
    // The sample derives this list from another variable, which is judged on its own.
    if (written instanceof String text && text.contains("kube_proxy_nodeport_addresses_cidr")) {
      return false;
    }
    Object value;
    try {
      value = inventory.value(host, name).orElse("");
    } catch (InventoryException _) {
      return true;
    }
    if (value instanceof Map<?, ?> map && Boolean.FALSE.equals(map.get("enabled"))) {
      return false;
    }
    String text =
        PyText.str(value).strip().toLowerCase(Locale.ROOT).replaceFirst("^(yes|on)$", "true");
    return BUILT_IN.containsKey(name)
        ? !text.isEmpty() && !text.equals(BUILT_IN.get(name))
        : !Set.of("", "false", "no", "off", "[]", "{}").contains(text);
  }

  private static Consequence consequence(String name) {
    if (PERMANENT.matcher(name).matches()) {
      return Consequence.PERMANENT;
    }
    return SECURITY.matcher(name).matches()
        ? Consequence.WEAKER_SECURITY
        : Consequence.MISSING_FEATURE;
  }
}
