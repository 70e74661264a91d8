package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.WayToApi.Proxied;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Asks a node whether its kubelet and kube-proxy run with a proxy.
public final class ProxiedProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Pattern LINE =
      Pattern.compile("(kubelet|kube-proxy) (NO_PROXY|no_proxy)=(.*)", Pattern.DOTALL);

  private ProxiedProbe() {}

  public static List<Proxied> programs(Host host) {
    return host.must(Script.of("find components with a proxy", "observe/host/proxied.sh"), LIMIT)
        .lines()
        .distinct()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .map(line -> new Proxied(line.group(1), line.group(2), line.group(3)))
        .toList();
  }
}
