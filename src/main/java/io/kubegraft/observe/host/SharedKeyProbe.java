package io.kubegraft.observe.host;

import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.SharedKey;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads where a control plane has its service account key or its encryption key.
public final class SharedKeyProbe {

  private static final Duration LIMIT = Duration.ofSeconds(60);

  private SharedKeyProbe() {}

  public static SharedKey read(Host host, Rotation rotation) {
    Rotated what = rotation.what();
    Map<String, String> facts = new HashMap<>();
    host.must(
            Script.of("find the " + what.inWords(), "observe/host/shared-key.sh")
                .arguments(List.of(what.from(), what.to(), rotation.kept()))
                .then(what.id().replace('-', '_') + " \"$@\""),
            LIMIT)
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> facts.put(parts[0], Reported.line(parts[1])));
    String path = facts.getOrDefault("path", "");
    return what == Rotated.ENCRYPTION_KEY && !facts.containsKey("obstacle")
        ? encryption(host, path, rotation)
        : new SharedKey(
            path,
            facts.getOrDefault("public", ""),
            facts.getOrDefault("digest", ""),
            false,
            Stream.of(Rotation.Stage.values())
                .filter(stage -> facts.containsKey(stage.id()))
                .collect(Collectors.toSet()),
            Optional.ofNullable(facts.get("obstacle")));
  }

  private static SharedKey encryption(Host host, String path, Rotation rotation) {
    if (path.isEmpty()) {
      return SharedKey.unfit(
          "its API server has no --encryption-provider-config, so nothing is encrypted");
    }
    try {
      String live =
          host.readText(path).orElseThrow(() -> new IllegalArgumentException("is not on the host"));
      EncryptionFile file =
          EncryptionFile.of(host.readText(path + rotation.what().from()).orElse(live));
      String secret = host.readText(path + rotation.what().to()).orElse("").strip();
      file.demandOwn(live, rotation, secret);
      return new SharedKey(
          path,
          "",
          file.digest(),
          file.keepsName(),
          file.shown(live, rotation, secret),
          Optional.empty());
    } catch (IllegalArgumentException e) {
      return SharedKey.unfit(path + " " + e.getMessage());
    }
  }
}
