package io.kubegraft.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.inventory.Settings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// containerd's unit and configuration. A JSON scalar or array is also a valid TOML value.
public record ContainerdTemplates(Blueprint blueprint) {
  private static final String UNIT =
      """
      [Unit]
      Description=containerd
      After=network.target local-fs.target dbus.service

      [Service]
      Type=notify
      ExecStartPre=-/sbin/modprobe overlay
      ExecStart=/usr/local/bin/containerd
      Restart=always
      RestartSec=5
      # Containers must outlive a restart of containerd.
      Delegate=yes
      KillMode=process
      LimitNOFILE=1048576
      LimitNPROC=infinity
      LimitCORE=infinity
      LimitMEMLOCK=infinity
      TasksMax=infinity
      OOMScoreAdjust=-999

      [Install]
      WantedBy=multi-user.target
      """;

  public List<LayoutFile> files() {
    List<LayoutFile> files = new ArrayList<>();
    files.add(new LayoutFile("/etc/containerd/config.toml", "640", configuration()));
    files.add(new LayoutFile("/etc/systemd/system/containerd.service", "644", UNIT));
    blueprint
        .settings()
        .value(Setting.CONTAINERD_REGISTRIES_MIRRORS)
        .forEach(registry -> files.add(hosts(registry)));
    proxy().ifPresent(files::add);
    return files;
  }

  private String configuration() {
    return """
    version = 3

    [plugins."io.containerd.cri.v1.runtime"]
      disable_hugetlb_controller = true
    %s
    [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]
      runtime_type = "io.containerd.runc.v2"

    [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
      SystemdCgroup = true
      BinaryName = "/usr/local/bin/runc"

    [plugins."io.containerd.cri.v1.images".pinned_images]
      sandbox = %s

    [plugins."io.containerd.cri.v1.images".registry]
      config_path = "/etc/containerd/certs.d"
    """
        .formatted(
            blueprint.settings().keysOf(SettingPlace.CONTAINERD).entrySet().stream()
                .map(it -> "  " + it.getKey() + " = " + it.getValue() + "\n")
                .collect(Collectors.joining()),
            TextNode.valueOf(
                blueprint.mirrors().name(Images.pause(blueprint.kubernetes().minor()))));
  }

  public static LayoutFile hosts(JsonNode registry) {
    String prefix = registry.path("prefix").asText();
    StringBuilder text = new StringBuilder();
    // Without a server, containerd falls back on the registry itself.
    if (registry.has("server")) {
      text.append("server = ").append(registry.get("server")).append('\n');
    }
    for (JsonNode mirror : registry.path("mirrors")) {
      text.append("[host.").append(mirror.get("host")).append("]\n");
      for (String key : List.of("capabilities", "ca", "client")) {
        if (mirror.has(key)) {
          text.append("  %s = %s\n".formatted(key, asArray(mirror.get(key))));
        }
      }
      for (String key : List.of("skip_verify", "override_path")) {
        text.append(
            "  %s = %s\n".formatted(key, mirror.path(key).asText().equalsIgnoreCase("true")));
      }
      if (mirror.has("header")) {
        text.append("  [host.").append(mirror.get("host")).append(".header]\n");
        mirror
            .get("header")
            .forEachEntry((name, value) ->
                text.append("    %s = %s\n".formatted(TextNode.valueOf(name), asArray(value))));
      }
    }
    return new LayoutFile(
        "/etc/containerd/certs.d/" + prefix + "/hosts.toml", "640", text.toString());
  }

  private static String asArray(JsonNode value) {
    return value.isArray() ? value.toString() : "[" + value + "]";
  }

  private Optional<LayoutFile> proxy() {
    Settings settings = blueprint.settings();
    Map<String, String> variables = new LinkedHashMap<>();
    settings
        .keysOf(SettingPlace.PROXY)
        .forEach((name, value) -> variables.put(name, value.asText()));
    if (variables.isEmpty()) {
      return Optional.empty();
    }
    Stream<String> own =
        Stream.concat(
            Stream.of(
                "localhost",
                "127.0.0.1",
                ".svc",
                "." + settings.text(Setting.DNS_DOMAIN),
                settings.text(Setting.KUBE_SERVICE_ADDRESSES),
                settings.text(Setting.KUBE_PODS_SUBNET)),
            blueprint.balancer().map(endpoint -> endpoint.replaceFirst(":\\d+$", "")).stream());
    variables.put(
        "NO_PROXY",
        Stream.concat(
                settings.find(Setting.NO_PROXY).map(Stream::of).orElse(own),
                settings.find(Setting.ADDITIONAL_NO_PROXY).stream())
            .distinct()
            .collect(Collectors.joining(",")));
    return Optional.of(
        new LayoutFile(
            "/etc/systemd/system/containerd.service.d/http-proxy.conf",
            "600",
            variables.entrySet().stream()
                .map(it ->
                    TextNode.valueOf(it.getKey() + "=" + it.getValue().replace("%", "%%"))
                        .toString())
                .collect(Collectors.joining(" ", "[Service]\nEnvironment=", "\n"))));
  }
}
