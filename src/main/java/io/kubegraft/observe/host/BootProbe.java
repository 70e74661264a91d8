package io.kubegraft.observe.host;

import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.host.BootFacts;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Asks a host whether it needs a reboot, and can come back from one.
public final class BootProbe {
  /// A certificate must outlast the boot.
  private static final long BOOT_SECONDS = 3600;

  private BootProbe() {}

  public static BootFacts read(Host host) {
    Map<String, List<String[]>> facts =
        host.must(
                Script.of("check whether the host can boot", "observe/host/boot.sh"),
                Duration.ofMinutes(2))
            .lines()
            .map(line -> line.split("\t", 3))
            .filter(parts -> parts.length == 3)
            .collect(Collectors.groupingBy(parts -> parts[0]));
    Function<String, List<String>> all =
        name ->
            facts.getOrDefault(name, List.of()).stream()
                .map(parts -> Reported.line(parts[1]))
                .distinct()
                .toList();
    long now = Long.parseLong(all.apply("now").getFirst());
    // An open connection to etcd outlives its certificate, so only a restart shows it.
    Stream<Problem> expired =
        CertificateProbe.read(host, List.of()).all().stream()
            .filter(
                it -> it.use().isVital() && it.stops() < now + (it.rotates() ? 0 : BOOT_SECONDS))
            .limit(1)
            .map(it ->
                new Problem(
                    Code.CERTIFICATES_EXPIRED,
                    it.path() + " is valid only until " + HostCertificate.time(it.stops()),
                    Next.kubegraft("certs renew")));
    Stream<Problem> obstacles =
        facts.getOrDefault("obstacle", List.of()).stream()
            .map(parts ->
                new Problem(
                    Code.REBOOT,
                    Reported.line(parts[1]),
                    Next.on(host.name(), Reported.line(parts[2]))));
    return new BootFacts(
        Reported.word(all.apply("boot").getFirst()),
        now,
        facts.containsKey("going"),
        facts.containsKey("busy"),
        all.apply("required").stream().findFirst(),
        Stream.concat(obstacles, expired).toList(),
        all.apply("caution"),
        all.apply("unheld"));
  }
}
