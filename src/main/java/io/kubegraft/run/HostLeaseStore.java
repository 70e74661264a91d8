package io.kubegraft.run;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Keeps the lock's Lease in a file of a host: its version in the first line, its JSON in the
/// second. The file is in memory, so a full disk does not matter and a boot removes it.
record HostLeaseStore(Host host) implements LeaseStore {
  private static final String FILE = "/run/kubegraft.lock";
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  /// The time since the host's boot: the hosts of a broken cluster may have wrong clocks.
  InstantSource clock() {
    long seconds = Long.parseLong(host.must("cut -d . -f 1 /proc/uptime", LIMIT).strip());
    long asked = System.nanoTime();
    return () -> Instant.ofEpochSecond(seconds, System.nanoTime() - asked);
  }

  @Override
  public boolean create(Lease lease) {
    return replace("", Optional.of(lease));
  }

  @Override
  public Optional<Lease> get() {
    List<String> lines =
        host.must("[ ! -e %1$s ] || head -n 2 %1$s".formatted(FILE), LIMIT).lines().toList();
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            parsed(lines.getLast())
                .editOrNewMetadata()
                .withResourceVersion(lines.getFirst())
                .endMetadata()
                .editOrNewSpec()
                .endSpec()
                .build());
  }

  /// A damaged file is a lock that was never renewed.
  private static LeaseBuilder parsed(String json) {
    try {
      return new LeaseBuilder(JSON.unmarshal(json, Lease.class));
    } catch (RuntimeException _) {
      return new LeaseBuilder();
    }
  }

  @Override
  public boolean update(Lease lease) {
    return replace(lease.getMetadata().getResourceVersion(), Optional.of(lease));
  }

  @Override
  public void delete(Lease lease) {
    replace(lease.getMetadata().getResourceVersion(), Optional.empty());
  }

  private boolean replace(String version, Optional<Lease> next) {
    Script script =
        Script.of("write the lock", "graft/step/swap-lock.sh")
            .with("file", FILE)
            .with("version", version)
            .with("text", next.map(it -> UUID.randomUUID() + "\n" + JSON.asJson(it)).orElse(""));
    return host.must(script, LIMIT).strip().equals("swapped");
  }
}
