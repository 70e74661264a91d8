package io.kubegraft.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.inventory.Settings;
import io.kubegraft.inventory.Taint;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Sites;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// kubeadm-config.yaml, and the files that it makes the API server read.
public record KubeadmTemplate(Blueprint blueprint) {
  static final String V1BETA4 = "kubeadm.k8s.io/v1beta4";
  public static final String AUDIT_POLICY =
      "/etc/kubernetes/audit-policy/apiserver-audit-policy.yaml";
  private static final String ENCRYPTION = LayoutFile.CERTIFICATES + "/secrets_encryption.yaml";

  private Settings settings() {
    return blueprint.settings();
  }

  /// @param kubelet the kubelet's configuration, without anything of one host
  List<LayoutFile> files(ObjectNode kubelet) {
    ObjectNode cluster =
        withHosts(blueprint.backup().map(BackedUpCluster::configuration).orElseGet(this::cluster));
    List<LayoutFile> files = new ArrayList<>();
    files.add(
        new LayoutFile(
            LayoutFile.KUBEADM_CONFIG,
            "640",
            YamlTree.join(
                Stream.of(init(cluster.path("apiVersion").asText()), cluster, kubeProxy(), kubelet)
                    .map(YamlTree::print))));
    if (blueprint.backup().isEmpty()) {
      auditPolicy(settings()).ifPresent(files::add);
      oidcCa(settings()).ifPresent(files::add);
    }
    return files;
  }

  /// The first control plane's taints.
  public List<String> taints() {
    HostSpec host = blueprint.firstHost();
    return Stream.concat(
            Stream.of("node-role.kubernetes.io/control-plane:NoSchedule")
                .filter(_ -> !host.is(Role.WORKER)),
            host.taints().stream().map(Taint::toString))
        .distinct()
        .toList();
  }

  private ObjectNode init(String api) {
    HostSpec host = blueprint.firstHost();
    ObjectNode init = YamlTree.object().put("apiVersion", api).put("kind", "InitConfiguration");
    init.putObject("localAPIEndpoint")
        .put("advertiseAddress", host.ip().orElseThrow())
        .put("bindPort", Blueprint.API_PORT);
    ArrayNode taints =
        init.putObject("nodeRegistration")
            .put("name", host.nodeName())
            .put("criSocket", NodeTemplates.SOCKET)
            .putArray("taints");
    for (String text : taints()) {
      Taint taint = Taint.parse(text);
      ObjectNode entry = taints.addObject().put("effect", taint.effect()).put("key", taint.key());
      taint.value().ifPresent(value -> entry.put("value", value));
    }
    return init;
  }

  private ObjectNode cluster() {
    String registry = blueprint.mirrors().prefix(Sites.REGISTRY);
    ObjectNode cluster =
        YamlTree.object()
            .put("apiVersion", V1BETA4)
            .put("kind", "ClusterConfiguration")
            .put("certificatesDir", LayoutFile.CERTIFICATES)
            .put("imageRepository", registry);
    YamlTree.with(cluster, settings().keysOf(SettingPlace.CLUSTER));
    cluster
        .putObject("dns")
        .put("disabled", true)
        .put("imageRepository", registry + "/coredns")
        .put("imageTag", blueprint.version(Companion.COREDNS).toString());
    if (!blueprint.hasKubeProxy()) {
      cluster.putObject("proxy").put("disabled", true);
    }
    Map<String, String> server = new LinkedHashMap<>();
    if (settings().isOn(Setting.KUBE_ENCRYPT_SECRET_DATA)) {
      server.put("encryption-provider-config", ENCRYPTION);
    }
    if (settings().isOn(Setting.KUBERNETES_AUDIT)) {
      server.put("audit-policy-file", AUDIT_POLICY);
      cluster.withArray("/apiServer/extraVolumes").addAll(new AuditLog(settings()).volumes());
    }
    server.putAll(flags(SettingPlace.API_SERVER));
    // The flag replaces kubeadm's own, which has only this plugin.
    server.computeIfPresent(
        "enable-admission-plugins",
        (_, plugins) ->
            plugins.contains("NodeRestriction") ? plugins : "NodeRestriction," + plugins);
    putComponent(cluster, "apiServer", SettingPlace.API_SERVER, server);
    putComponent(
        cluster,
        "controllerManager",
        SettingPlace.CONTROLLER_MANAGER,
        flags(SettingPlace.CONTROLLER_MANAGER));
    putComponent(cluster, "scheduler", SettingPlace.SCHEDULER, flags(SettingPlace.SCHEDULER));
    return cluster;
  }

  private Map<String, String> flags(SettingPlace place) {
    Map<String, String> flags = new LinkedHashMap<>(Map.of("profiling", "false"));
    settings()
        .gates(place)
        .forEach((name, on) ->
            flags.merge("feature-gates", name + "=" + on, (all, gate) -> all + "," + gate));
    settings()
        .keysOf(place)
        .forEach((name, value) ->
            flags.put(
                name,
                value.isArray()
                    ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
                    : value.asText()));
    return flags;
  }

  private void putComponent(
      ObjectNode cluster, String component, SettingPlace place, Map<String, String> flags) {
    settings()
        .volumes(place)
        .forEach(volume -> cluster.withArray("/" + component + "/extraVolumes").add(volume));
    ArrayNode list = cluster.withObjectProperty(component).putArray("extraArgs");
    flags.forEach((name, value) -> list.addObject().put("name", name).put("value", value));
  }

  /// Names every control plane and etcd member from the start, so that none causes a restart later.
  private ObjectNode withHosts(ObjectNode cluster) {
    cluster
        .put("kubernetesVersion", blueprint.kubernetes().toString())
        .put("controlPlaneEndpoint", blueprint.endpoint());
    String pair = LayoutFile.ETCD_CERTIFICATES + "/node-" + blueprint.first();
    cluster
        .putObject("etcd")
        .putObject("external")
        .<ObjectNode>set(
            "endpoints",
            YamlTree.array(
                blueprint.members().stream().map(EtcdTemplates::clientUrl).sorted().toList()))
        .put("caFile", LayoutFile.ETCD_CERTIFICATES + "/ca.pem")
        .put("certFile", pair + ".pem")
        .put("keyFile", pair + "-key.pem");
    Set<String> names = new LinkedHashSet<>();
    cluster.at("/apiServer/certSANs").forEach(name -> names.add(name.asText()));
    names.addAll(
        List.of(
            "kubernetes",
            "kubernetes.default",
            "kubernetes.default.svc",
            "kubernetes.default.svc." + settings().text(Setting.DNS_DOMAIN),
            blueprint.serviceAddress(1),
            "localhost",
            "127.0.0.1",
            "::1"));
    for (HostSpec host : blueprint.spec().with(Role.CONTROL_PLANE)) {
      Stream.of(host.nodeName(), host.name(), Blueprint.address(host))
          .filter(name -> name.matches("[a-z0-9.-]+"))
          .forEach(names::add);
      host.ip().ifPresent(names::add);
    }
    names.add(blueprint.endpoint().replaceFirst(":\\d+$", ""));
    blueprint.balancerAddress().ifPresent(names::add);
    settings()
        .find(Setting.KUBE_VIP_ADDRESS)
        .filter(_ -> settings().isOn(Setting.KUBE_VIP_ENABLED))
        .ifPresent(names::add);
    names.addAll(settings().list(Setting.SUPPLEMENTARY_ADDRESSES_IN_SSL_KEYS));
    cluster.withObjectProperty("apiServer").set("certSANs", YamlTree.array(names));
    return cluster;
  }

  private ObjectNode kubeProxy() {
    ObjectNode config =
        YamlTree.with(
            YamlTree.object()
                .put("apiVersion", "kubeproxy.config.k8s.io/v1alpha1")
                .put("kind", "KubeProxyConfiguration")
                .put("clusterCIDR", settings().text(Setting.KUBE_PODS_SUBNET)),
            settings().keysOf(SettingPlace.KUBE_PROXY));
    settings()
        .gates(SettingPlace.KUBE_PROXY)
        .forEach((name, on) -> config.withObjectProperty("featureGates").put(name, on));
    return config;
  }

  public static Optional<LayoutFile> auditPolicy(Settings settings) {
    String rules =
        settings
            .find(Setting.AUDIT_POLICY_CUSTOM_RULES)
            .orElse(
                """
                - level: None
                  nonResourceURLs: [/healthz*, /livez*, /readyz*, /version]
                - level: None
                  resources:
                  - {group: coordination.k8s.io, resources: [leases]}
                  - {group: "", resources: [events]}
                - level: Metadata
                  omitStages: [RequestReceived]
                """);
    return Optional.of(
            new LayoutFile(
                AUDIT_POLICY,
                "640",
                "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n" + rules.indent(2)))
        .filter(_ -> settings.isOn(Setting.KUBERNETES_AUDIT));
  }

  public static Optional<LayoutFile> oidcCa(Settings settings) {
    return settings
        .find(Setting.KUBE_OIDC_CA_CERT)
        .filter(_ -> settings.isSet(Setting.KUBE_OIDC_CA_FILE))
        .map(encoded ->
            new LayoutFile(
                settings.text(Setting.KUBE_OIDC_CA_FILE),
                "644",
                new String(Base64.getMimeDecoder().decode(encoded), StandardCharsets.UTF_8)));
  }

  /// secrets_encryption.yaml up to its key, which the host generates and appends with the rest.
  /// Empty if nothing is encrypted.
  public String encryptionHead() {
    return !settings().isOn(Setting.KUBE_ENCRYPT_SECRET_DATA) || blueprint.backup().isPresent()
        ? ""
        : """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: %s
          providers:
          - %s:
              keys:
              - name: key
                secret:\
        """
            .formatted(
                settings().value(Setting.KUBE_ENCRYPTION_RESOURCES),
                settings().text(Setting.KUBE_ENCRYPTION_ALGORITHM));
  }

  /// The static pod that holds the virtual address. It reaches its own host's API server as
  /// `kubernetes`, so it can start before that address works.
  public Optional<LayoutFile> kubeVip() {
    if (!settings().isOn(Setting.KUBE_VIP_ENABLED)) {
      return Optional.empty();
    }
    ObjectNode pod =
        YamlTree.parse(
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: kube-vip, namespace: kube-system}
            spec:
              hostNetwork: true
              priorityClassName: system-node-critical
              hostAliases:
              - {ip: 127.0.0.1, hostnames: [kubernetes]}
              containers:
              - name: kube-vip
                args: [manager]
                imagePullPolicy: IfNotPresent
                env:
                - {name: port, value: "6443"}
                - {name: vip_subnet, value: "32"}
                - {name: cp_namespace, value: kube-system}
                - {name: vip_leaderelection, value: "true"}
                - {name: vip_leasename, value: plndr-cp-lock}
                - {name: vip_leaseduration, value: "5"}
                - {name: vip_renewdeadline, value: "3"}
                - {name: vip_retryperiod, value: "1"}
                securityContext:
                  capabilities: {add: [NET_ADMIN, NET_RAW], drop: [ALL]}
                volumeMounts:
                - {name: kubeconfig, mountPath: /etc/kubernetes/admin.conf}
              volumes:
              - name: kubeconfig
                hostPath: {path: /etc/kubernetes/admin.conf}
            """);
    ArrayNode env =
        pod.withObject("/spec/containers/0")
            .put("image", blueprint.mirrors().name(Images.KUBE_VIP))
            .withArrayProperty("env");
    env.addObject().put("name", "vip_nodename").put("value", blueprint.firstHost().nodeName());
    settings()
        .keysOf(SettingPlace.KUBE_VIP)
        .forEach((name, value) -> env.addObject().put("name", name).put("value", value.asText()));
    return Optional.of(
        new LayoutFile("/etc/kubernetes/manifests/kube-vip.yml", "640", YamlTree.print(pod)));
  }
}
