package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.join.JoinConfig;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.host.ControlPlaneProbe;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.Yaml;

/// The configuration with which phases of `kubeadm init` act for a running control plane.
final class InitConfig {
  private InitConfig() {}

  /// @param patches the directory of patches for the static pods
  static String of(
      Host host, String nodeName, ClusterConfiguration cluster, Optional<String> patches) {
    ApiServerManifest manifest =
        new ApiServerManifest(
            host.name(),
            new StaticPod(host, StaticPod.API_SERVER).manifest(Code.API_SERVER_UPDATE).text());
    Map<String, Object> endpoint = new LinkedHashMap<>();
    endpoint.put("advertiseAddress", manifest.required("advertise-address"));
    endpoint.put("bindPort", manifest.port());
    Map<String, Object> registration = new LinkedHashMap<>();
    registration.put("name", nodeName);
    // Without it, kubeadm fails on a host that has several runtimes.
    ControlPlaneProbe.read(host)
        .joinConfig()
        .flatMap(JoinConfig::criSocket)
        .ifPresent(socket -> registration.put("criSocket", socket));
    Map<String, Object> init = new LinkedHashMap<>();
    init.put("apiVersion", cluster.apiVersion().orElseThrow(InitConfig::withoutVersion));
    init.put("kind", "InitConfiguration");
    init.put("localAPIEndpoint", endpoint);
    init.put("nodeRegistration", registration);
    patches.ifPresent(directory -> init.put("patches", Map.of("directory", directory)));
    return new Yaml().dump(init) + "---\n" + cluster.text();
  }

  private static StepException withoutVersion() {
    return new StepException(
        Code.API_SERVER_UPDATE,
        "the ClusterConfiguration in ConfigMap kube-system/kubeadm-config has no apiVersion",
        Next.kubectl("-n kube-system get configmap kubeadm-config -o yaml"));
  }
}
