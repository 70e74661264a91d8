package io.kubegraft.graft.reconfigure;

import io.kubegraft.graft.step.Work;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.ContainerdConfig;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.RegistryHosts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// containerd's mirrors. Each must respond, and a pull that worked before must still work.
final class LiveMirrors implements LiveComponent {
  private final Host host;
  private boolean restarts;
  private List<String> pullable = List.of();

  LiveMirrors(Host host) {
    this.host = host;
  }

  @Override
  public void prepare(List<Edit> edits, Work.Progress progress) {
    List<String> keys = edits.stream().map(it -> it.to().key()).toList();
    restarts = keys.contains(ContainerdConfig.KEY);
    pullable = keys.stream().filter(registry -> pull(registry).ok()).toList();
  }

  private Output pull(String registry) {
    return LiveComponent.inspect(host, "pull_again", registry, List.of());
  }

  @Override
  public Optional<String> rejection(List<Edit> edits, ConfigFiles edited) {
    return edits.stream()
        .filter(it -> it.to().key().equals(ContainerdConfig.KEY))
        .findFirst()
        .filter(_ ->
            !host.must("systemctl show -p KillMode containerd.service", LIMIT)
                .strip()
                .equals("KillMode=process"))
        .map(_ ->
            "containerd must restart, which would kill its containers: its unit lacks KillMode=process");
  }

  @Override
  public void load(ConfigFiles edited) {
    if (restarts) {
      host.must("# restart containerd\nsystemctl restart containerd.service", LIMIT);
    }
  }

  @Override
  public String reloadScript() {
    return restarts ? "restart_unit containerd" : ":";
  }

  @Override
  public Optional<String> missing(List<DesiredValue> values, ConfigFiles files, boolean restored) {
    if (restarts && !LiveComponent.inspect(host, "plugins_load", "", List.of()).ok()) {
      return Optional.of("containerd's CRI plugin is not running");
    }
    return values.stream()
        .filter(it -> !restored && !it.key().equals(ContainerdConfig.KEY))
        .flatMap(it -> silentMirror(it, files).stream())
        .findFirst()
        .or(() ->
            pullable.stream()
                .map(this::pull)
                .filter(it -> !it.ok())
                .findFirst()
                .map(it -> "an image can no longer be pulled: " + it.tail()));
  }

  private Optional<String> silentMirror(DesiredValue registry, ConfigFiles files) {
    List<String> mirrors =
        registry
            .value()
            .map(text -> RegistryHosts.of(registry.key(), text).mirrors())
            .orElse(List.of());
    List<String> log =
        mirrors.isEmpty()
            ? List.of()
            : LiveComponent.inspect(
                    host,
                    "ask_mirrors",
                    files.hostsDirectory(),
                    List.of(
                        registry.key().equals("_default") ? "kubegraft.invalid" : registry.key()))
                .stdout()
                .lines()
                .toList();
    for (String mirror : mirrors) {
      String address = mirror.replaceAll("^\\w+://([^/]*@)?|/.*", "");
      List<String> lines = log.stream().filter(line -> line.contains(address + "/")).toList();
      if (lines.stream().noneMatch(line -> line.contains("fetch response received"))) {
        return Optional.of(
            "the mirror "
                + address
                + " does not respond: "
                + log.stream()
                    .filter(line -> line.contains("error=") || line.startsWith("ctr:"))
                    .min(Comparator.comparing(line -> !lines.contains(line)))
                    .orElse("")
                    .replaceFirst(".*?error=", ""));
      }
    }
    return Optional.empty();
  }
}
