package io.kubegraft.observe;

import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.controlplane.ControlPlaneKeys;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.EncryptionFile;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads which CAs and keys a control plane accepts. Needs no API, and keeps only digests.
public final class ControlPlaneKeysReader {
  private ControlPlaneKeysReader() {}

  public static ControlPlaneKeys read(Host host) {
    Map<String, String> parts =
        LiveCluster.parts(
            host.must(
                Script.of("read the keys of the API server", "observe/host/control-plane-keys.sh"),
                Duration.ofSeconds(30)));
    Map<String, List<String>> digests = new TreeMap<>();
    for (Rotated key : Rotated.values()) {
      String text = parts.getOrDefault(key.id(), "");
      Stream<String> all =
          switch (key) {
            case CA, ETCD_CA, FRONT_PROXY_CA ->
                CertificateProbe.chain(text.strip()).stream().map(CertificateProbe::digest);
            case SERVICE_ACCOUNT_KEY -> Stream.of(text.strip());
            case ENCRYPTION_KEY -> EncryptionFile.readers(text).stream();
          };
      digests.put(key.id(), all.distinct().sorted().toList());
    }
    return new ControlPlaneKeys(Reported.word(parts.get("version")), digests);
  }
}
