package io.kubegraft.graft.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.host.NoProxy;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// The proxy variables in the static pods of a control plane: usually none.
///
/// kubeadm gets them as patches. From its environment it would write the same ones into all three
/// pods, and send its own requests through that proxy. They may hold a password, so they are never
/// shown, and lie in /run.
final class PodProxies {
  private static final String FOLDER = "/run/kubegraft-patches";
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final ObjectMapper JSON = new ObjectMapper();

  /// Entries of `env` by their name, for each program that has any.
  private final Map<String, Map<String, ObjectNode>> variables = new LinkedHashMap<>();

  /// Of the API server on that host.
  private String address = "";

  private String port = "6443";

  private PodProxies() {}

  static PodProxies on(Host host) {
    PodProxies found = new PodProxies();
    for (Component.Name name : Component.Name.values()) {
      for (JsonNode container : manifest(host, name.program()).path("spec").path("containers")) {
        if (container.path("name").asText().equals(name.program())) {
          found.read(name.program(), container);
        }
      }
    }
    return found;
  }

  private static JsonNode manifest(Host host, String program) {
    String path = "/etc/kubernetes/manifests/" + program + ".yaml";
    String text = host.readText(path).orElse("");
    try {
      Object pod = new Yaml(new SafeConstructor(new LoaderOptions())).load(text);
      return pod == null ? JSON.missingNode() : JSON.valueToTree(pod);
    } catch (YAMLException e) {
      // Without the parser's words: they quote the file.
      throw new StepException(
          Code.NODE_FILE,
          host.name() + ": " + path + " is not valid YAML, so its proxy variables can't be read",
          Next.on(host.name(), "cat " + path).as("fix it").thenApply());
    }
  }

  private void read(String program, JsonNode container) {
    for (JsonNode entry : container.path("env")) {
      String name = entry.path("name").asText();
      if (entry instanceof ObjectNode variable && Component.isProxyVariable(name)) {
        variables.computeIfAbsent(program, _ -> new LinkedHashMap<>()).put(name, variable);
      }
    }
    for (JsonNode word : container.path("command")) {
      if (word.asText().startsWith("--advertise-address=")) {
        address = word.asText().substring(word.asText().indexOf('=') + 1);
      } else if (program.equals("kube-apiserver") && word.asText().startsWith("--secure-port=")) {
        port = word.asText().substring(word.asText().indexOf('=') + 1);
      }
    }
  }

  /// For a new control plane. Where `no_proxy` lists the sibling's address, it gets the new one's,
  /// too: else its scheduler would ask the proxy for the API server beside it.
  PodProxies alsoFor(String newAddress) {
    for (Map<String, ObjectNode> ofProgram : variables.values()) {
      ofProgram.forEach((name, variable) -> {
        String value = variable.path("value").asText();
        if (name.toLowerCase(Locale.ROOT).equals("no_proxy")
            && !address.isEmpty()
            && NoProxy.covers(value, address, port)
            && !NoProxy.covers(value, newAddress, port)) {
          variable.put("value", value + "," + newAddress);
        }
      });
    }
    return this;
  }

  /// The API server's as lines of shell, for a kubeadm before 1.22, whose join takes no patches.
  String exports() {
    return variables.getOrDefault("kube-apiserver", Map.of()).entrySet().stream()
        .filter(each -> each.getKey().matches("[A-Za-z_]\\w*"))
        .map(each ->
            "export %s=%s\n"
                .formatted(each.getKey(), Shell.quote(each.getValue().path("value").asText())))
        .collect(Collectors.joining());
  }

  /// The folder of patches that kubeadm is given, until this is closed.
  ///
  /// @param folder empty where there is nothing to add: the host's own patches are all then
  record Patches(Host host, Optional<String> folder) implements AutoCloseable {
    @Override
    public void close() {
      try {
        folder.ifPresent(path -> host.must("rm -rf " + path, LIMIT));
      } catch (RemoteException e) {
        // The step's own outcome tells that the host is lost. Only root reads the folder.
      }
    }
  }

  /// @param own the folder of the host's own patches, if any: they are applied first
  Patches asPatchesOn(Host host, Optional<String> own) {
    return asPatchesOn(host, own, Map.of());
  }

  /// @param more other patches for the same folder, by name
  Patches asPatchesOn(Host host, Optional<String> own, Map<String, String> more) {
    if (variables.isEmpty() && more.isEmpty()) {
      return new Patches(host, Optional.empty());
    }
    host.must(
        """
        # copy kubeadm's patches
        rm -rf %1$s && mkdir -m 700 %1$s && { [ ! -d %2$s ] || cp -RL %2$s/* %1$s 2>/dev/null || [ -z "$(ls %2$s)" ]; }
        """
            .formatted(FOLDER, Shell.quote(own.orElse(""))),
        LIMIT);
    Map<String, String> patches = new LinkedHashMap<>(more);
    variables.forEach((program, entries) -> {
      ObjectNode patch = JSON.createObjectNode();
      ObjectNode container = patch.putObject("spec").putArray("containers").addObject();
      container.put("name", program).putArray("env").addAll(entries.values());
      // kubeadm applies patches in the order of their names.
      patches.put(program + "~proxy+strategic.json", patch.toString());
    });
    patches.forEach((name, text) ->
        host.write(
            FOLDER + "/" + name, text.getBytes(StandardCharsets.UTF_8), FileMode.root("600")));
    return new Patches(host, Optional.of(FOLDER));
  }
}
