package io.kubegraft.observe.call;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// What a kubelet's configuration says.
///
/// @param acceptsCgroup1 whether it says `failCgroupV1: false`
/// @param values all that it sets, by keys such as `logging.verbosity`
public record KubeletConfig(
    Map<String, Boolean> gates, boolean acceptsCgroup1, Map<String, String> values) {
  /// kubeadm writes these for what is not set.
  private static final Set<String> UNSET = Set.of("", "0", "0s", "null", "[]");

  public static KubeletConfig of(String yaml) {
    Map<?, ?> config = parsed(yaml);
    Map<String, Boolean> gates = new HashMap<>();
    if (config.get("featureGates") instanceof Map<?, ?> set) {
      set.forEach(
          (gate, on) -> gates.put(String.valueOf(gate), Boolean.parseBoolean(String.valueOf(on))));
    }
    Map<String, String> values = new HashMap<>();
    collect("", config, values);
    return new KubeletConfig(
        Map.copyOf(gates), "false".equals(values.get("failCgroupV1")), Map.copyOf(values));
  }

  private static void collect(String prefix, Map<?, ?> section, Map<String, String> values) {
    section.forEach((key, value) -> {
      if (value instanceof Map<?, ?> below) {
        collect(prefix + key + ".", below, values);
      } else if (!UNSET.contains(String.valueOf(value))) {
        values.put(prefix + key, String.valueOf(value));
      }
    });
  }

  /// What can't be understood sets nothing: the kubelet that runs would not have started with it.
  public static Map<?, ?> parsed(String yaml) {
    try {
      var documents = new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(yaml).iterator();
      return documents.hasNext() && documents.next() instanceof Map<?, ?> map ? map : Map.of();
    } catch (YAMLException e) {
      return Map.of();
    }
  }
}
