package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.front.HostAddress;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A host's keepalived itself: what it thinks of its files, and what it has loaded.
record RunningKeepalived(Host host) {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final int DOES_NOT_RUN = 4;

  /// What it says when its last peer, or an instance, is gone.
  private static final Pattern HARMLESS = Pattern.compile("without any unicast peers|is not used");

  /// Gives it the files that differ, and has it load them. One of which it has a new complaint is
  /// not loaded, but put back.
  void change(KeepalivedConfig from, KeepalivedConfig to, Runnable reloading) {
    List<String> known = ask("complaints").lines().toList();
    FrontChange.apply(
        host,
        from.texts(),
        to.texts(),
        _ -> {
          reloading.run();
          List<String> fresh =
              ask("complaints")
                  .lines()
                  .filter(line -> !known.contains(line) && !HARMLESS.matcher(line).find())
                  .toList();
          if (!fresh.isEmpty()) {
            throw new StepException(
                Code.PROXY, "keepalived -t reports: " + String.join("; ", fresh), next());
          }
          ask("reload");
        });
  }

  /// An instance, as keepalived itself describes it.
  ///
  /// @param state such as BACKUP
  private record Loaded(String state, List<String> addresses, List<String> peers) {}

  /// What is wrong with the instances of these addresses.
  ///
  /// @param peers that they must have
  /// @param gone peers that they must not have, unless it is their only one
  /// @param able whether they must be able to take the addresses over
  Optional<String> lack(
      Collection<String> addresses,
      Collection<String> peers,
      Collection<String> gone,
      boolean able) {
    Output output = host.run(script("state"), LIMIT);
    if (output.exit() == DOES_NOT_RUN) {
      return Optional.of(host.name() + ": " + output.tail());
    } else if (!output.ok()) {
      throw output.failure(host.name());
    } else if (output.stdout().isEmpty()) {
      return Optional.of(
          host.name()
              + ": keepalived writes no keepalived.data to its temporary directory on USR1, so its"
              + " loaded configuration is unknown");
    }
    List<Loaded> ours =
        loaded(output.stdout()).stream()
            .filter(it -> addresses.stream().anyMatch(a -> HostAddress.isAmong(a, it.addresses())))
            .toList();
    return ours.stream()
        .flatMap(it ->
            Stream.of(
                    peers.stream()
                        .filter(peer -> !HostAddress.isAmong(peer, it.peers()))
                        .map(peer -> "does not have the peer " + peer),
                    gone.stream()
                        .filter(peer -> it.peers().size() > 1)
                        .filter(peer -> HostAddress.isAmong(peer, it.peers()))
                        .map(peer -> "still has the peer " + peer),
                    Stream.of(it.state())
                        .filter(state -> able && !state.matches("BACKUP|MASTER"))
                        .map(state -> "is in state " + state + ", and can't take over the address"))
                .flatMap(lacks -> lacks))
        .findFirst()
        .or(() ->
            Optional.of("has no instance for " + String.join(", ", addresses))
                .filter(_ -> ours.isEmpty()))
        .map(lack -> host.name() + ": keepalived " + lack);
  }

  private static List<Loaded> loaded(String dump) {
    return Stream.of(dump.split("(?m)^ VRRP Instance = "))
        .skip(1)
        .map(instance ->
            new Loaded(
                Pattern.compile("(?m)^   State = (\\w+)")
                    .matcher(instance)
                    .results()
                    .map(state -> state.group(1))
                    .findFirst()
                    .orElse("unknown"),
                listed(instance, "Virtual IP"),
                listed(instance, "Unicast Peer")))
        .toList();
  }

  /// The addresses that are indented below such a heading.
  private static List<String> listed(String instance, String heading) {
    return Pattern.compile("(?m)^   " + heading + ".*\n((?:    .*\n?)*+)")
        .matcher(instance)
        .results()
        .flatMap(list -> list.group(1).lines())
        .map(line -> line.strip().split("[ /]")[0])
        .toList();
  }

  Next next() {
    return Next.on(host.name(), "journalctl -n 20 -u keepalived").thenApply();
  }

  private String ask(String function) {
    return host.must(script(function), LIMIT);
  }

  private static Script script(String function) {
    return Script.of("query keepalived: " + function, "graft/controlplane/keepalived.sh")
        .then(function);
  }
}
