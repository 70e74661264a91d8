package io.kubegraft.graft.node;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.ServedCertificate;
import io.kubegraft.plan.step.Action.OwnName;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.remote.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Lets names of the API mean the host itself. Before, something must answer there: whoever asks by
/// the name would find nobody.
public final class OwnNames implements Work {
  private static final String SELF = "127.0.0.1";

  /// A local proxy's image may have to be pulled first.
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private static final Duration HANDSHAKE = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Host host;
  private final OwnName action;

  public OwnNames(Host host, OwnName action) {
    this.host = host;
    this.action = action;
  }

  /// The texts that the host does not have yet, by their paths.
  private static Map<String, String> missing(Host host, List<String> names, String address) {
    Map<String, String> texts =
        HostsFile.wanted(host, List.of(address + " " + String.join(" ", names)), Set.of());
    texts.entrySet().removeIf(it -> host.readText(it.getKey()).equals(Optional.of(it.getValue())));
    return texts;
  }

  @Override
  public boolean check() {
    return missing(host, action.names(), SELF).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    int port = Integer.parseInt(action.port());
    new Waiting(LIMIT, PAUSE, progress)
        .until(
            () -> silent(port),
            Code.PROXY,
            Next.on(host.name(), "crictl ps -a")
                .as("its API server or its local proxy must be running")
                .thenApply());
    return String.join(", ", action.names())
        + " resolves to the host itself, through "
        + String.join(" and ", resolve(host, action.names(), SELF));
  }

  /// Makes the names resolve to an address, on the host and in its host network pods.
  ///
  /// @return the files that were changed
  public static Set<String> resolve(Host host, List<String> names, String address) {
    if (names.isEmpty()) {
      return Set.of();
    }
    Map<String, String> texts = missing(host, names, address);
    Brought brought = new Brought(host);
    brought.rememberHosts(texts);
    texts.forEach(
        (path, text) -> host.write(path, text.getBytes(StandardCharsets.UTF_8), host.modeOf(path)));
    brought.reload();
    host.must(Script.of("update host network pods", "graft/node/pod-hosts.sh"), LIMIT);
    return texts.keySet();
  }

  private Optional<String> silent(int port) {
    try (Host.Tunnel tunnel = host.tunnel(SELF, port);
        ServedCertificate _ = ServedCertificate.at(tunnel.localPort(), HANDSHAKE)) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "%s: no API server responds at %s:%d there: %s"
              .formatted(host.name(), SELF, port, PlainWords.of(e)));
    }
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.NODE_FILE,
          host.name() + ": /etc/hosts does not have what was just written",
          Next.on(host.name(), "cat /etc/hosts").thenApply());
    }
  }
}
