package io.kubegraft.observe.front;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.ApiFront.Vrrp;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the files of a host's haproxy and keepalived. They may hold passwords, so they pass
/// through memory only.
public final class FrontProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Host host;

  /// Whether a file is read as its program has loaded it: a run may have been killed between a
  /// change and the reload.
  private final boolean asLoaded;

  private FrontProbe(Host host, boolean asLoaded) {
    this.host = host;
    this.asLoaded = asLoaded;
  }

  /// For the files as they are now, whether or not their programs run.
  public static FrontProbe of(Host host) {
    return new FrontProbe(host, false);
  }

  /// A host that runs none of the programs is not asked again.
  ///
  /// @param lines what a script with `front.sh` has printed there
  public static ApiFront read(Host host, List<String> lines) {
    FrontProbe probe = new FrontProbe(host, true);
    Set<String> parts = values(lines, "front").collect(Collectors.toSet());
    Optional<HaproxyConfig> haproxy =
        parts.contains(ApiFront.HAPROXY) ? probe.haproxy() : Optional.empty();
    Optional<KeepalivedConfig> keepalived =
        parts.contains(ApiFront.KEEPALIVED) ? probe.keepalived() : Optional.empty();
    List<String> kubeVip = values(lines, "virtual").toList();
    List<HostAddress> links =
        keepalived.isEmpty() && kubeVip.isEmpty() ? List.of() : HostAddress.of(host);
    List<String> has = links.stream().map(HostAddress::address).toList();
    List<Vrrp> instances = keepalived.map(it -> it.instances(links)).orElse(List.of());
    return new ApiFront(
        parts,
        pairs(lines, "frontpackage")
            .collect(Collectors.toMap(it -> it[0], it -> it[1], (first, _) -> first)),
        haproxy.map(HaproxyConfig::servers).orElse(List.of()),
        haproxy.map(HaproxyConfig::singledOut).orElse(List.of()),
        instances,
        keepalived.map(KeepalivedConfig::realServers).orElse(List.of()),
        kubeVip,
        Stream.concat(instances.stream().flatMap(it -> it.addresses().stream()), kubeVip.stream())
            .filter(address -> HostAddress.isAmong(address, has))
            .toList(),
        pairs(lines, "apiname")
            .collect(
                Collectors.groupingBy(
                    it -> it[0], Collectors.mapping(it -> it[1], Collectors.toList()))),
        Stream.of(
                haproxy.map(HaproxyConfig::unclear),
                keepalived.map(KeepalivedConfig::unclear),
                keepalived
                    .filter(_ -> lines.contains("frontold keepalived"))
                    .map(KeepalivedConfig::unclearInVersionOne))
            .flatMap(Optional::stream)
            .flatMap(List::stream)
            .toList());
  }

  public Optional<HaproxyConfig> haproxy() {
    List<String> lines = ask("haproxy_files", "");
    return Optional.of(texts(lines))
        .filter(texts -> !texts.isEmpty())
        .map(texts -> new HaproxyConfig(texts, values(lines, "port").collect(Collectors.toSet())));
  }

  public Optional<KeepalivedConfig> keepalived() {
    return texts(ask("keepalived_file", "")).entrySet().stream()
        .findFirst()
        .map(main ->
            new KeepalivedConfig(
                main.getKey(), main.getValue(), pattern -> texts(ask("included", pattern))));
  }

  private List<String> ask(String function, String pattern) {
    return host.must(
            Script.of("read the files of haproxy and keepalived", "observe/front/files.sh")
                .with("as_loaded", asLoaded ? "yes" : "")
                .with("pattern", pattern)
                .then(function),
            LIMIT)
        .lines()
        .toList();
  }

  private static Map<String, String> texts(List<String> lines) {
    Map<String, String> texts = new LinkedHashMap<>();
    pairs(lines, "file")
        .forEach(file ->
            texts.put(
                file[1],
                new String(Base64.getDecoder().decode(file[0]), StandardCharsets.ISO_8859_1)));
    return texts;
  }

  private static Stream<String> values(List<String> lines, String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + " "))
        .map(line -> line.substring(key.length() + 1));
  }

  private static Stream<String[]> pairs(List<String> lines, String key) {
    return values(lines, key).map(value -> value.split(" ", 2)).filter(pair -> pair.length == 2);
  }
}
