package io.kubegraft.observe.host;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Optional;

/// The file from which cloud-init writes a host's /etc/hosts anew at every boot
/// (`manage_etc_hosts`). A line that is not in it is gone then.
public record HostsTemplate(String path, String text) {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /// Empty where /etc/hosts stays as it is.
  public static Optional<HostsTemplate> of(Host host) {
    Script script =
        Script.of("find cloud-init's template of /etc/hosts", "observe/host/hosts-template.sh")
            .then("hosts_template");
    return host.must(script, LIMIT)
        .lines()
        .findFirst()
        .flatMap(path -> host.readText(path).map(text -> new HostsTemplate(path, text)));
  }
}
