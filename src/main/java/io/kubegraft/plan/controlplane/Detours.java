package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.host.WayToApi;
import io.kubegraft.cluster.host.WayToApi.Proxied;
import io.kubegraft.plan.host.NoProxy;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Refuses an address of the API that answers from a host now, and that its programs would not
/// reach: they would ask a proxy for it, or the next boot takes its name away.
public final class Detours {
  private final SortedMap<String, WayToApi> ways;
  private final String endpoint;
  private final String name;

  /// @param ways by the inventory's names
  public Detours(Map<String, WayToApi> ways, String endpoint) {
    this.ways = new TreeMap<>(ways);
    this.endpoint = endpoint;
    this.name = HostPort.host(endpoint);
  }

  /// @param local whether kubegraft writes the name into /etc/hosts, and so into its template
  public List<Refusal> refusals(boolean local) {
    return Stream.of(kubeProxy(), kubelets(), local ? Optional.<Refusal>empty() : forgotten())
        .flatMap(Optional::stream)
        .toList();
  }

  private SortedMap<String, Proxied> throughProxy(String program) {
    SortedMap<String, Proxied> found = new TreeMap<>();
    ways.forEach((host, way) ->
        way.proxied().stream()
            .filter(it -> it.program().equals(program))
            .filter(it -> !NoProxy.covers(it.exceptions(), name, HostPort.port(endpoint)))
            .forEach(it -> found.put(host, it)));
    return found;
  }

  private Optional<Refusal> kubeProxy() {
    SortedMap<String, Proxied> found = throughProxy("kube-proxy");
    return found.values().stream()
        .findFirst()
        .map(first ->
            asksProxy(
                found,
                "Services would no longer follow their pods",
                Next.kubectl("-n kube-system set env daemonset/kube-proxy " + wanted(first))
                    .then(Next.kubectl("-n kube-system rollout status daemonset/kube-proxy"))));
  }

  public Optional<Refusal> kubelets() {
    SortedMap<String, Proxied> found = throughProxy("kubelet");
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of(
            asksProxy(
                found,
                "its node would not be Ready",
                Next.all(
                    found.entrySet().stream()
                        .map(it ->
                            Next.on(it.getKey(), "systemctl cat kubelet")
                                .as(
                                    "shows the files with its variables; there, add %s to %s"
                                        .formatted(name, it.getValue().variable()))
                                .then(
                                    Next.on(
                                        it.getKey(),
                                        "systemctl daemon-reload && systemctl restart kubelet"))))));
  }

  private String wanted(Proxied now) {
    return Shell.word(
        now.variable() + "=" + (now.exceptions().isBlank() ? "" : now.exceptions() + ",") + name);
  }

  private Refusal asksProxy(SortedMap<String, Proxied> found, String harm, Next next) {
    Proxied first = found.firstEntry().getValue();
    return new Refusal(
        Code.ENDPOINT,
        "%s on %s runs with HTTPS_PROXY, and its %s does not cover %s: it would send API requests to the proxy, and %s"
            .formatted(
                first.program(),
                Many.names(List.copyOf(found.keySet())),
                first.variable(),
                name,
                harm),
        next);
  }

  private Optional<Refusal> forgotten() {
    SortedMap<String, String> templates = new TreeMap<>();
    ways.forEach((host, way) -> way.forgets().ifPresent(path -> templates.put(host, path)));
    return templates.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.ENDPOINT,
                "on %s, cloud-init regenerates /etc/hosts at every boot, without the line for %s: the node would then lose the API"
                    .formatted(Many.names(List.copyOf(templates.keySet())), name),
                Next.all(
                    templates.entrySet().stream()
                        .map(it ->
                            Next.on(
                                it.getKey(),
                                "(echo; grep -wF %s /etc/hosts) >>%s"
                                    .formatted(Shell.word(name), Shell.word(it.getValue())))))));
  }
}
