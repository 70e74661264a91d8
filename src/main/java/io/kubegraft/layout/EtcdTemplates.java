package io.kubegraft.layout;

import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Minor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The files of an etcd member.
public record EtcdTemplates(Blueprint blueprint) {
  private static final String UNIT =
      """
      [Unit]
      Description=etcd
      Wants=network-online.target
      After=network-online.target

      [Service]
      Type=notify
      NotifyAccess=all
      EnvironmentFile=/etc/etcd.env
      ExecStart=/usr/local/bin/etcd
      Restart=always
      RestartSec=10s
      LimitNOFILE=40000

      [Install]
      WantedBy=multi-user.target
      """;

  static String clientUrl(HostSpec host) {
    return "https://" + Blueprint.memberAddress(host) + ":2379";
  }

  private static String peerUrl(HostSpec host) {
    return "https://" + Blueprint.memberAddress(host) + ":2380";
  }

  public List<LayoutFile> files(HostSpec host) {
    return List.of(
        new LayoutFile("/etc/etcd.env", "640", environment(host)),
        new LayoutFile("/etc/systemd/system/etcd.service", "644", UNIT));
  }

  /// The state is `existing` from the start, so a member that loses its data never begins an empty
  /// cluster. Only the first start overrides it.
  private String environment(HostSpec host) {
    String own =
        Cidr.parse(Blueprint.memberAddress(host)).isPresent() && host.etcdAddress().isPresent()
            ? Blueprint.memberAddress(host)
            : host.ip().orElseThrow();
    String directory = LayoutFile.ETCD_CERTIFICATES;
    Map<String, String> all = new LinkedHashMap<>();
    all.put("ETCD_NAME", Blueprint.memberName(host));
    all.put("ETCD_DATA_DIR", "/var/lib/etcd");
    all.put("ETCD_ADVERTISE_CLIENT_URLS", clientUrl(host));
    all.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", peerUrl(host));
    all.put("ETCD_LISTEN_CLIENT_URLS", "https://" + own + ":2379,https://127.0.0.1:2379");
    all.put("ETCD_LISTEN_PEER_URLS", "https://" + own + ":2380");
    all.put("ETCD_INITIAL_CLUSTER_STATE", "existing");
    all.put("ETCD_INITIAL_CLUSTER_TOKEN", "k8s_etcd");
    all.put(
        "ETCD_INITIAL_CLUSTER",
        blueprint.members().stream()
            .map(it -> Blueprint.memberName(it) + "=" + peerUrl(it))
            .collect(Collectors.joining(",")));
    for (String prefix : List.of("ETCD_", "ETCD_PEER_")) {
      all.put(prefix + "TRUSTED_CA_FILE", directory + "/ca.pem");
      all.put(prefix + "CERT_FILE", directory + "/member-" + host.name() + ".pem");
      all.put(prefix + "KEY_FILE", directory + "/member-" + host.name() + "-key.pem");
      all.put(prefix + "CLIENT_CERT_AUTH", "true");
    }
    if (blueprint.version(Companion.ETCD).minor().compareTo(new Minor(3, 6)) < 0) {
      all.put("ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK", "true");
      all.put("ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL", "5s");
    } else {
      all.put("ETCD_FEATURE_GATES", "InitialCorruptCheck=true");
      all.put("ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL", "5s");
    }
    blueprint
        .settings()
        .keysOf(SettingPlace.ETCD)
        .forEach((name, value) -> all.put(name, value.asText()));
    blueprint.backup().ifPresent(backup -> all.putAll(backup.etcdTuning(blueprint.settings())));
    all.put("ETCDCTL_ENDPOINTS", "https://127.0.0.1:2379");
    all.put("ETCDCTL_CACERT", directory + "/ca.pem");
    all.put("ETCDCTL_CERT", directory + "/admin-" + host.name() + ".pem");
    all.put("ETCDCTL_KEY", directory + "/admin-" + host.name() + "-key.pem");
    return all.entrySet().stream()
        .map(it -> it.getKey() + "=" + it.getValue() + "\n")
        .collect(Collectors.joining());
  }

  /// The names and addresses in every member's certificate.
  public List<String> certificateNames() {
    String service = "etcd.kube-system.svc";
    Set<String> names =
        new TreeSet<>(
            List.of(
                "localhost",
                "127.0.0.1",
                "etcd",
                "etcd.kube-system",
                service,
                service + "." + blueprint.settings().text(Setting.DNS_DOMAIN)));
    for (HostSpec host : blueprint.members()) {
      names.addAll(
          List.of(
              host.name(),
              host.nodeName(),
              Blueprint.address(host),
              Blueprint.memberAddress(host)));
      host.ip().ifPresent(names::add);
    }
    return List.copyOf(names);
  }
}
