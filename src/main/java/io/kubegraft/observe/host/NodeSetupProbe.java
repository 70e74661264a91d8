package io.kubegraft.observe.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.cluster.node.NodeSetup;
import io.kubegraft.cluster.node.NodeSetup.CniConfig;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads from a host what was set up for its node alone: one script, one round trip.
public final class NodeSetupProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final ObjectMapper JSON = new ObjectMapper();

  /// These give no pod its address; Multus leaves that to the next configuration.
  private static final Set<String> NO_NETWORK = Set.of("loopback", "multus", "multus-shim");

  private NodeSetupProbe() {}

  public static NodeSetup read(Host host) {
    String script =
        Script.of(
                "read the node's own settings",
                "observe/host/reads.sh",
                "observe/host/node-setup.sh")
            .text();
    Optional<String> providerId = Optional.empty();
    List<String> access = new ArrayList<>();
    List<CniConfig> configs = new ArrayList<>();
    for (String line : host.must(script, LIMIT).lines().toList()) {
      String[] fact = line.split(" ", 2);
      String value = fact.length > 1 ? fact[1] : "";
      switch (fact[0]) {
        case "providerid" -> providerId = Optional.of(value.strip()).filter(id -> !id.isEmpty());
        case "access" -> access.add(value);
        case "cni" -> config(value.split(" ", 2)).ifPresent(configs::add);
        default -> {}
      }
    }
    // The runtime takes the first one by name.
    return new NodeSetup(
        providerId, access, configs.stream().min(Comparator.comparing(CniConfig::path)));
  }

  private static Optional<CniConfig> config(String[] contentAndName) {
    try {
      JsonNode config = JSON.readTree(Base64.getDecoder().decode(contentAndName[0]));
      List<String> types = config.findValuesAsText("type");
      return types.isEmpty() || NO_NETWORK.contains(types.getFirst())
          ? Optional.empty()
          : Optional.of(
              new CniConfig(
                  "/etc/cni/net.d/" + contentAndName[1],
                  config.path("name").asText(),
                  Set.copyOf(types),
                  Set.copyOf(config.findValuesAsText("subnet"))));
    } catch (IOException e) {
      // The runtime can't use it either.
      return Optional.empty();
    }
  }
}
