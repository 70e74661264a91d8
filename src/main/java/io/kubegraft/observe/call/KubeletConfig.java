package io.kubegraft.observe.call;

import java.util.HashMap;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// What of a kubelet's configuration decides whether a newer one starts.
///
/// @param acceptsCgroup1 whether it says `failCgroupV1: false`
public record KubeletConfig(Map<String, Boolean> gates, boolean acceptsCgroup1) {
  public static KubeletConfig of(String yaml) {
    Map<?, ?> config = parsed(yaml);
    Map<String, Boolean> gates = new HashMap<>();
    if (config.get("featureGates") instanceof Map<?, ?> set) {
      set.forEach(
          (gate, on) -> gates.put(String.valueOf(gate), Boolean.parseBoolean(String.valueOf(on))));
    }
    return new KubeletConfig(
        Map.copyOf(gates), "false".equals(String.valueOf(config.get("failCgroupV1"))));
  }

  /// What can't be understood sets nothing: the kubelet that runs would not have started with it.
  private static Map<?, ?> parsed(String yaml) {
    try {
      Object read = new Yaml(new SafeConstructor(new LoaderOptions())).load(yaml);
      return read instanceof Map<?, ?> map ? map : Map.of();
    } catch (YAMLException e) {
      return Map.of();
    }
  }
}
