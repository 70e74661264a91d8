package io.kubegraft.inventory;

import static io.kubegraft.inventory.Setting.Mutability.BY_RECONFIGURE;
import static io.kubegraft.inventory.Setting.Mutability.BY_UPGRADE;
import static io.kubegraft.inventory.Setting.Mutability.FIXED;
import static io.kubegraft.inventory.Setting.Mutability.MUTABLE;
import static io.kubegraft.inventory.SettingFormat.ADDRESS;
import static io.kubegraft.inventory.SettingFormat.BASE64;
import static io.kubegraft.inventory.SettingFormat.BLOCK;
import static io.kubegraft.inventory.SettingFormat.CIPHER;
import static io.kubegraft.inventory.SettingFormat.FLAG;
import static io.kubegraft.inventory.SettingFormat.FLAT_MAP;
import static io.kubegraft.inventory.SettingFormat.GATES;
import static io.kubegraft.inventory.SettingFormat.LIST;
import static io.kubegraft.inventory.SettingFormat.MAP;
import static io.kubegraft.inventory.SettingFormat.MIRRORS;
import static io.kubegraft.inventory.SettingFormat.NAME;
import static io.kubegraft.inventory.SettingFormat.NAMES;
import static io.kubegraft.inventory.SettingFormat.NUMBER;
import static io.kubegraft.inventory.SettingFormat.PATH;
import static io.kubegraft.inventory.SettingFormat.PROXY_MODE;
import static io.kubegraft.inventory.SettingFormat.SUBNET;
import static io.kubegraft.inventory.SettingFormat.SYSCTLS;
import static io.kubegraft.inventory.SettingFormat.TEXT;
import static io.kubegraft.inventory.SettingFormat.VERSION;
import static io.kubegraft.inventory.SettingFormat.VOLUMES;
import static io.kubegraft.inventory.SettingPlace.ADDON;
import static io.kubegraft.inventory.SettingPlace.API_SERVER;
import static io.kubegraft.inventory.SettingPlace.CLUSTER;
import static io.kubegraft.inventory.SettingPlace.CONTAINERD;
import static io.kubegraft.inventory.SettingPlace.CONTROLLER_MANAGER;
import static io.kubegraft.inventory.SettingPlace.DNS;
import static io.kubegraft.inventory.SettingPlace.DOWNLOAD;
import static io.kubegraft.inventory.SettingPlace.ENDPOINT;
import static io.kubegraft.inventory.SettingPlace.ETCD;
import static io.kubegraft.inventory.SettingPlace.KUBELET;
import static io.kubegraft.inventory.SettingPlace.KUBELET_FLAGS;
import static io.kubegraft.inventory.SettingPlace.KUBE_PROXY;
import static io.kubegraft.inventory.SettingPlace.KUBE_VIP;
import static io.kubegraft.inventory.SettingPlace.NETWORK;
import static io.kubegraft.inventory.SettingPlace.NODE;
import static io.kubegraft.inventory.SettingPlace.PROXY;
import static io.kubegraft.inventory.SettingPlace.RELEASE;
import static io.kubegraft.inventory.SettingPlace.SCHEDULER;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings of a cluster. Each constant is named after its inventory variable.
///
/// A row with a key needs no other code: its value is written to that key of its place. The key `*`
/// merges a dictionary. Rows without a key are read by the templates in `layout`, and by
/// `DesiredValues`.
public enum Setting {
  KUBE_VERSION(
      VERSION,
      "",
      RELEASE,
      "",
      BY_UPGRADE,
      "1.31 to 1.37. Default: 1.35.4, or the newest release in `--artifacts` if that one is absent"),
  ETCD_VERSION(
      VERSION, "", RELEASE, "", BY_UPGRADE, "Default: 3.5.35; 3.6.16 from Kubernetes 1.35"),
  CONTAINERD_VERSION(
      VERSION,
      "",
      RELEASE,
      "",
      BY_UPGRADE,
      "2.0 or newer. Default: 2.2.9; 2.3.8 from Kubernetes 1.36"),
  RUNC_VERSION(VERSION, "1.4.3", RELEASE, "", BY_UPGRADE, ""),
  COREDNS_VERSION(
      VERSION, "", RELEASE, "", BY_UPGRADE, "Default: the one that goes with Kubernetes"),
  CNI_VERSION(VERSION, "1.9.1", RELEASE, "", MUTABLE, "The CNI plugins in /opt/cni/bin"),
  CRICTL_VERSION(VERSION, "1.34.0", RELEASE, "", MUTABLE, ""),
  HELM_VERSION(VERSION, "3.19.0", RELEASE, "", MUTABLE, ""),
  CLUSTER_NAME(NAME, "cluster.local", CLUSTER, "clusterName", FIXED, ""),
  DNS_DOMAIN(NAME, "", CLUSTER, "networking.dnsDomain", FIXED, "Default: `cluster_name`"),
  KUBE_SERVICE_ADDRESSES(
      SUBNET,
      "10.233.0.0/18",
      CLUSTER,
      "networking.serviceSubnet",
      FIXED,
      "Cluster DNS gets its third address"),
  KUBE_PODS_SUBNET(SUBNET, "10.233.64.0/18", CLUSTER, "networking.podSubnet", FIXED, ""),
  SUPPLEMENTARY_ADDRESSES_IN_SSL_KEYS(
      NAMES, "", CLUSTER, "", BY_RECONFIGURE, "Added to `apiServer.certSANs`"),
  KUBE_FEATURE_GATES(
      GATES,
      "",
      CLUSTER,
      "",
      BY_RECONFIGURE,
      "`Name=true`; for each component that has no list of its own"),
  LOADBALANCER_APISERVER(
      FLAT_MAP,
      "",
      ENDPOINT,
      "",
      MUTABLE,
      "`address` and `port`. Without it the endpoint is the first control plane"),
  APISERVER_LOADBALANCER_DOMAIN_NAME(
      NAME, "", ENDPOINT, "", MUTABLE, "Added to /etc/hosts if it does not resolve"),
  LOADBALANCER_APISERVER_LOCALHOST(
      FLAG,
      "",
      ENDPOINT,
      "",
      FIXED,
      "An nginx on each worker. Default: true without a load balancer"),
  KUBE_VIP_ENABLED(FLAG, "false", KUBE_VIP, "", MUTABLE, "ARP mode only"),
  KUBE_VIP_ADDRESS(
      ADDRESS, "", KUBE_VIP, "address", MUTABLE, "Set it as `loadbalancer_apiserver`, too"),
  KUBE_VIP_INTERFACE(NAME, "", KUBE_VIP, "vip_interface", MUTABLE, ""),
  KUBE_VIP_ARP_ENABLED(FLAG, "true", KUBE_VIP, "vip_arp", MUTABLE, ""),
  KUBE_VIP_CONTROLPLANE_ENABLED(FLAG, "false", KUBE_VIP, "cp_enable", MUTABLE, ""),
  KUBE_VIP_SERVICES_ENABLED(FLAG, "false", KUBE_VIP, "svc_enable", MUTABLE, ""),
  KUBE_APISERVER_NODE_PORT_RANGE(
      TEXT, "30000-32767", API_SERVER, "service-node-port-range", BY_RECONFIGURE, ""),
  EVENT_TTL_DURATION(TEXT, "1h0m0s", API_SERVER, "event-ttl", BY_RECONFIGURE, ""),
  KUBE_APISERVER_ENABLE_ADMISSION_PLUGINS(
      LIST,
      "",
      API_SERVER,
      "enable-admission-plugins",
      BY_RECONFIGURE,
      "NodeRestriction is always added"),
  KUBE_APISERVER_DISABLE_ADMISSION_PLUGINS(
      LIST, "", API_SERVER, "disable-admission-plugins", BY_RECONFIGURE, ""),
  KUBE_ENCRYPT_SECRET_DATA(
      FLAG,
      "false",
      API_SERVER,
      "",
      MUTABLE,
      "The key is generated on the first control plane, in ssl/secrets_encryption.yaml"),
  KUBE_ENCRYPTION_ALGORITHM(CIPHER, "secretbox", API_SERVER, "", MUTABLE, ""),
  KUBE_ENCRYPTION_RESOURCES(LIST, "secrets", API_SERVER, "", MUTABLE, ""),
  KUBERNETES_AUDIT(
      FLAG, "false", API_SERVER, "", BY_RECONFIGURE, "Logs to /var/log/kubernetes/audit"),
  AUDIT_POLICY_CUSTOM_RULES(
      BLOCK,
      "",
      API_SERVER,
      "",
      BY_RECONFIGURE,
      "The policy's rules, as YAML. Default: the metadata of each request"),
  AUDIT_LOG_PATH(
      TEXT,
      "/var/log/audit/kube-apiserver-audit.log",
      API_SERVER,
      "audit-log-path",
      BY_RECONFIGURE,
      "In the pod, where its directory is the host's /var/log/kubernetes/audit; `-` is the standard output"),
  AUDIT_LOG_MAXAGE(NUMBER, "30", API_SERVER, "audit-log-maxage", BY_RECONFIGURE, ""),
  AUDIT_LOG_MAXBACKUPS(NUMBER, "10", API_SERVER, "audit-log-maxbackup", BY_RECONFIGURE, ""),
  AUDIT_LOG_MAXSIZE(NUMBER, "100", API_SERVER, "audit-log-maxsize", BY_RECONFIGURE, ""),
  KUBE_OIDC_AUTH(FLAG, "false", API_SERVER, "", BY_RECONFIGURE, ""),
  KUBE_OIDC_URL(TEXT, "", API_SERVER, "oidc-issuer-url", BY_RECONFIGURE, ""),
  KUBE_OIDC_CLIENT_ID(TEXT, "", API_SERVER, "oidc-client-id", BY_RECONFIGURE, ""),
  KUBE_OIDC_CA_FILE(
      PATH,
      "",
      API_SERVER,
      "oidc-ca-file",
      BY_RECONFIGURE,
      "Below /etc/kubernetes/ssl or /etc/ssl/certs"),
  KUBE_OIDC_CA_CERT(
      BASE64, "", API_SERVER, "", BY_RECONFIGURE, "In base64; written to `kube_oidc_ca_file`"),
  KUBE_OIDC_USERNAME_CLAIM(TEXT, "", API_SERVER, "oidc-username-claim", BY_RECONFIGURE, ""),
  KUBE_OIDC_USERNAME_PREFIX(TEXT, "", API_SERVER, "oidc-username-prefix", BY_RECONFIGURE, ""),
  KUBE_OIDC_GROUPS_CLAIM(TEXT, "", API_SERVER, "oidc-groups-claim", BY_RECONFIGURE, ""),
  KUBE_OIDC_GROUPS_PREFIX(TEXT, "", API_SERVER, "oidc-groups-prefix", BY_RECONFIGURE, ""),
  KUBE_APISERVER_FEATURE_GATES(GATES, "", API_SERVER, "", BY_RECONFIGURE, ""),
  APISERVER_EXTRA_VOLUMES(
      VOLUMES,
      "",
      API_SERVER,
      "",
      BY_RECONFIGURE,
      "Each with `name`, `hostPath`, `mountPath` and optionally `readOnly: false`"),
  KUBE_KUBEADM_APISERVER_EXTRA_ARGS(FLAT_MAP, "", API_SERVER, "*", BY_RECONFIGURE, ""),
  KUBE_NETWORK_NODE_PREFIX(NUMBER, "24", CONTROLLER_MANAGER, "node-cidr-mask-size", FIXED, ""),
  KUBE_CONTROLLER_FEATURE_GATES(GATES, "", CONTROLLER_MANAGER, "", BY_RECONFIGURE, ""),
  CONTROLLER_MANAGER_EXTRA_VOLUMES(VOLUMES, "", CONTROLLER_MANAGER, "", BY_RECONFIGURE, ""),
  KUBE_KUBEADM_CONTROLLER_EXTRA_ARGS(FLAT_MAP, "", CONTROLLER_MANAGER, "*", BY_RECONFIGURE, ""),
  KUBE_SCHEDULER_FEATURE_GATES(GATES, "", SCHEDULER, "", BY_RECONFIGURE, ""),
  SCHEDULER_EXTRA_VOLUMES(VOLUMES, "", SCHEDULER, "", BY_RECONFIGURE, ""),
  KUBE_KUBEADM_SCHEDULER_EXTRA_ARGS(FLAT_MAP, "", SCHEDULER, "*", BY_RECONFIGURE, ""),
  ETCD_QUOTA_BACKEND_BYTES(
      NUMBER, "2147483648", ETCD, "ETCD_QUOTA_BACKEND_BYTES", BY_RECONFIGURE, ""),
  ETCD_HEARTBEAT_INTERVAL(NUMBER, "250", ETCD, "ETCD_HEARTBEAT_INTERVAL", BY_RECONFIGURE, ""),
  ETCD_ELECTION_TIMEOUT(NUMBER, "5000", ETCD, "ETCD_ELECTION_TIMEOUT", BY_RECONFIGURE, ""),
  ETCD_COMPACTION_RETENTION(TEXT, "8", ETCD, "ETCD_AUTO_COMPACTION_RETENTION", BY_RECONFIGURE, ""),
  ETCD_EXTRA_VARS(FLAT_MAP, "", ETCD, "*", BY_RECONFIGURE, ""),
  KUBELET_MAX_PODS(NUMBER, "110", KUBELET, "maxPods", BY_RECONFIGURE, ""),
  KUBE_CPU_RESERVED(TEXT, "100m", KUBELET, "kubeReserved.cpu", BY_RECONFIGURE, ""),
  KUBE_MEMORY_RESERVED(TEXT, "256Mi", KUBELET, "kubeReserved.memory", BY_RECONFIGURE, ""),
  SYSTEM_CPU_RESERVED(TEXT, "500m", KUBELET, "systemReserved.cpu", BY_RECONFIGURE, ""),
  SYSTEM_MEMORY_RESERVED(TEXT, "512Mi", KUBELET, "systemReserved.memory", BY_RECONFIGURE, ""),
  EVICTION_HARD(FLAT_MAP, "", KUBELET, "evictionHard", BY_RECONFIGURE, ""),
  KUBELET_SECCOMP_DEFAULT(FLAG, "", KUBELET, "seccompDefault", BY_RECONFIGURE, ""),
  KUBELET_FAIL_CGROUP_V1(
      FLAG, "", KUBELET, "failCgroupV1", BY_RECONFIGURE, "Default: false on hosts with cgroup v1"),
  KUBELET_CPU_MANAGER_POLICY(
      NAME, "", KUBELET, "cpuManagerPolicy", BY_RECONFIGURE, "A change drains the node"),
  KUBELET_IMAGE_GC_HIGH_THRESHOLD(
      NUMBER, "", KUBELET, "imageGCHighThresholdPercent", BY_RECONFIGURE, ""),
  KUBELET_IMAGE_GC_LOW_THRESHOLD(
      NUMBER, "", KUBELET, "imageGCLowThresholdPercent", BY_RECONFIGURE, ""),
  KUBELET_LOGFILES_MAX_NR(NUMBER, "", KUBELET, "containerLogMaxFiles", BY_RECONFIGURE, ""),
  KUBELET_LOGFILES_MAX_SIZE(TEXT, "", KUBELET, "containerLogMaxSize", BY_RECONFIGURE, ""),
  KUBELET_FEATURE_GATES(GATES, "", KUBELET, "", BY_RECONFIGURE, ""),
  KUBELET_CONFIG_EXTRA_ARGS(MAP, "", KUBELET, "*", BY_RECONFIGURE, ""),
  KUBELET_CUSTOM_FLAGS(LIST, "", KUBELET_FLAGS, "", MUTABLE, ""),
  NODE_LABELS(MAP, "", NODE, "", BY_RECONFIGURE, "Per host"),
  NODE_TAINTS(LIST, "", NODE, "", BY_RECONFIGURE, "Per host"),
  ADDITIONAL_SYSCTL(SYSCTLS, "", SettingPlace.SYSCTL, "", BY_RECONFIGURE, "Per host"),

  KUBE_PROXY_MODE(
      PROXY_MODE, "iptables", KUBE_PROXY, "mode", MUTABLE, "Kubespray's default is ipvs"),
  KUBE_PROXY_STRICT_ARP(FLAG, "false", KUBE_PROXY, "ipvs.strictARP", BY_RECONFIGURE, ""),
  KUBE_PROXY_SCHEDULER(NAME, "rr", KUBE_PROXY, "ipvs.scheduler", BY_RECONFIGURE, ""),
  KUBE_PROXY_METRICS_BIND_ADDRESS(
      TEXT, "127.0.0.1:10249", KUBE_PROXY, "metricsBindAddress", BY_RECONFIGURE, ""),
  KUBE_PROXY_CONNTRACK_MAX_PER_CORE(
      NUMBER,
      "",
      KUBE_PROXY,
      "conntrack.maxPerCore",
      BY_RECONFIGURE,
      "Default: 0 on hosts that are containers"),
  KUBE_PROXY_FEATURE_GATES(GATES, "", KUBE_PROXY, "", BY_RECONFIGURE, ""),
  KUBE_PROXY_REMOVE(FLAG, "false", KUBE_PROXY, "", MUTABLE, ""),
  CONTAINERD_REGISTRIES_MIRRORS(
      MIRRORS,
      "",
      CONTAINERD,
      "",
      BY_RECONFIGURE,
      "One certs.d/PREFIX/hosts.toml for each entry; it needs no restart"),
  CONTAINERD_EXTRA_RUNTIME_ARGS(
      FLAT_MAP,
      "",
      CONTAINERD,
      "*",
      MUTABLE,
      "Default: `restrict_oom_score_adj` on hosts without CAP_SYS_RESOURCE"),
  HTTP_PROXY(TEXT, "", PROXY, "HTTP_PROXY", MUTABLE, ""),
  HTTPS_PROXY(TEXT, "", PROXY, "HTTPS_PROXY", MUTABLE, ""),
  NO_PROXY(
      TEXT, "", PROXY, "", MUTABLE, "Default: the cluster's subnets, domain and load balancer"),
  ADDITIONAL_NO_PROXY(TEXT, "", PROXY, "", MUTABLE, ""),
  KUBE_NETWORK_PLUGIN(
      SettingFormat.NETWORK,
      "calico",
      NETWORK,
      "",
      FIXED,
      "calico, flannel, cilium, custom_cni or none; cni means none"),
  KUBEGRAFT_NETWORK_PLUGIN(
      SettingFormat.NETWORK,
      "",
      NETWORK,
      "",
      FIXED,
      "Overrides `kube_network_plugin`, which can then tell Kubespray to leave the network alone"),
  CILIUM_KUBE_PROXY_REPLACEMENT(FLAG, "false", NETWORK, "", MUTABLE, ""),
  CILIUM_EXTRA_VALUES(MAP, "", NETWORK, "", MUTABLE, "Helm values"),
  CUSTOM_CNI_MANIFESTS(LIST, "", NETWORK, "", MUTABLE, "Files on this machine, without Jinja"),
  CUSTOM_CNI_CHART_REPOSITORY_URL(
      TEXT, "", NETWORK, "", MUTABLE, "A Helm repository, over HTTP or HTTPS"),
  CUSTOM_CNI_CHART_REF(TEXT, "", NETWORK, "", MUTABLE, "`REPOSITORY/CHART`"),
  CUSTOM_CNI_CHART_VERSION(TEXT, "", NETWORK, "", MUTABLE, ""),
  CUSTOM_CNI_CHART_RELEASE_NAME(NAME, "", NETWORK, "", FIXED, "Default: the chart's name"),
  CUSTOM_CNI_CHART_NAMESPACE(NAME, "kube-system", NETWORK, "", FIXED, ""),
  CUSTOM_CNI_CHART_VALUES(MAP, "", NETWORK, "", MUTABLE, ""),
  UPSTREAM_DNS_SERVERS(NAMES, "", DNS, "", BY_RECONFIGURE, "Default: each node's own servers"),
  ENABLE_NODELOCALDNS(FLAG, "false", DNS, "", MUTABLE, "Kubespray's default is true"),
  NODELOCALDNS_IP(ADDRESS, "169.254.25.10", DNS, "", MUTABLE, ""),
  METRICS_SERVER_ENABLED(
      FLAG,
      "false",
      ADDON,
      "",
      MUTABLE,
      "It does not verify the kubelets' self-signed certificates"),
  HELM_ENABLED(FLAG, "false", ADDON, "", MUTABLE, "On the control planes"),
  FILES_REPO(TEXT, "", DOWNLOAD, "", MUTABLE, "Has one directory for each site, such as dl.k8s.io"),
  DL_K8S_IO_URL(TEXT, "", DOWNLOAD, "", MUTABLE, ""),
  GITHUB_URL(TEXT, "", DOWNLOAD, "", MUTABLE, ""),
  GET_HELM_URL(TEXT, "", DOWNLOAD, "", MUTABLE, ""),
  KUBE_IMAGE_REPO(TEXT, "", DOWNLOAD, "", MUTABLE, "Replaces registry.k8s.io"),
  DOCKER_IMAGE_REPO(TEXT, "", DOWNLOAD, "", MUTABLE, "Replaces docker.io"),
  QUAY_IMAGE_REPO(TEXT, "", DOWNLOAD, "", MUTABLE, "Replaces quay.io"),
  GITHUB_IMAGE_REPO(TEXT, "", DOWNLOAD, "", MUTABLE, "Replaces ghcr.io"),
  KUBEGRAFT_EXTRA_IMAGES(
      LIST, "", DOWNLOAD, "", MUTABLE, "More images for every node, such as those of a chart");

  /// Whether a live cluster can get another value.
  public enum Mutability {
    /// With Kubespray, or by hand.
    MUTABLE,
    BY_RECONFIGURE,
    BY_UPGRADE,
    FIXED
  }

  private final SettingFormat format;
  private final String byDefault;
  private final SettingPlace place;
  private final String key;
  private final Mutability mutability;
  private final String remark;

  Setting(
      SettingFormat format,
      String byDefault,
      SettingPlace place,
      String key,
      Mutability mutability,
      String remark) {
    this.format = format;
    this.byDefault = byDefault;
    this.place = place;
    this.key = key;
    this.mutability = mutability;
    this.remark = remark;
  }

  public String variable() {
    return name().toLowerCase(Locale.ROOT);
  }

  public SettingFormat format() {
    return format;
  }

  public String byDefault() {
    return byDefault;
  }

  public SettingPlace place() {
    return place;
  }

  public String key() {
    return key;
  }

  public Mutability mutability() {
    return mutability;
  }

  public String remark() {
    return remark;
  }

  /// The flag without which it has no effect.
  public Optional<Setting> enabledBy() {
    if (name().startsWith("AUDIT_")) {
      return Optional.of(KUBERNETES_AUDIT);
    }
    return Optional.of(KUBE_OIDC_AUTH).filter(_ -> name().startsWith("KUBE_OIDC_"));
  }

  /// Whether `reconfigure` compares it with the cluster.
  public boolean isCompared() {
    return mutability == BY_RECONFIGURE;
  }

  public static Optional<Setting> named(String variable) {
    return Stream.of(values()).filter(it -> it.variable().equals(variable)).findFirst();
  }

  /// Whether a joining node gets its own value instead of its donor's.
  public boolean isPerNode() {
    return isCompared() && (place == KUBELET || place == CONTAINERD);
  }
}
