package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads a host's [CreationState].
public final class CreationProbe {
  private CreationProbe() {}

  public static CreationState read(Host host) {
    Map<String, String> facts =
        host.must(
                Script.of("check for a cluster", "observe/host/creation.sh")
                    .with("marker", CreationState.MARKER),
                Duration.ofSeconds(30))
            .lines()
            .map(line -> line.split(" ", 2))
            .filter(words -> words.length == 2)
            .collect(
                Collectors.toMap(
                    words -> words[0], words -> Reported.line(words[1]), (first, _) -> first));
    CreationState.Stage stage =
        Stream.of(CreationState.Stage.values())
            .filter(it -> it.name().equals(facts.get("stage")))
            // kubeadm reset deletes the CA and leaves the marker.
            .filter(it -> it == CreationState.Stage.BOOTSTRAP || facts.containsKey("cluster-ca"))
            .findFirst()
            .orElse(CreationState.Stage.NONE);
    return new CreationState(
        stage,
        stage == CreationState.Stage.NONE ? "" : facts.getOrDefault("identity", ""),
        facts.getOrDefault("cluster-ca", ""),
        facts.getOrDefault("etcd-ca", ""),
        facts.getOrDefault("apiserver", ""),
        facts.containsKey("container"),
        facts.containsKey("oom-score"),
        words(facts.getOrDefault("cpu-flags", "")),
        words(facts.getOrDefault("firewalld-trusts", "")));
  }

  private static List<String> words(String line) {
    return Stream.of(line.split(" ")).filter(word -> !word.isEmpty()).toList();
  }
}
