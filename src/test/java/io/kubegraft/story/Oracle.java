package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// What the cluster's clients feel while kubegraft works: a {@link Sampler} runs from construction
/// to {@link #close}, which fails if any sample was bad, or if etcd turned into another cluster.
/// How far samples lay apart says how busy this machine was, so it is printed and not judged.
final class Oracle implements AutoCloseable {
  private static final long LATE_MILLIS = 1000;

  /// Where certificates lie: Kubespray's, or kubeadm's own.
  private static final String FILES =
      """
      if [ -d /etc/ssl/etcd/ssl ]; then
        d=/etc/ssl/etcd/ssl ca=/etc/kubernetes/ssl/ca.crt
        cert=$d/admin-$(hostname).pem key=$d/admin-$(hostname)-key.pem etcd=$d/ca.pem
      else
        d=/etc/kubernetes/pki ca=/etc/kubernetes/pki/ca.crt
        cert=$d/etcd/healthcheck-client.crt key=$d/etcd/healthcheck-client.key etcd=$d/etcd/ca.crt
      fi
      """;

  private final LocalProgram.Running sampler;
  private final boolean apiMustServe;

  /// A member that kubeadm has just made a voter votes at once, and serves clients seconds later.
  private final boolean votersMustServe;

  Oracle(Lab lab) {
    this(lab, true);
  }

  /// For a cluster whose only API server has to restart: etcd must serve all the same.
  static Oracle ofEtcd(Lab lab) {
    return new Oracle(lab, false);
  }

  private Oracle(Lab lab, boolean apiMustServe) {
    this.apiMustServe = apiMustServe;
    this.votersMustServe = !lab.isOfKubeadm();
    Path folder = credentials(lab);
    this.sampler =
        lab.in(
            Map.of(),
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx48m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                LocalProgram.CHECKOUT.resolve("target/test-classes")
                    + ":"
                    + LocalProgram.CHECKOUT.resolve("target/lib")
                    + "/*",
                "io.kubegraft.story.Sampler",
                folder.toString()));
    Lab.catchMoment("a first sample", Duration.ofSeconds(20), () -> lines().size() > 1);
  }

  /// As files that Java reads, made by openssl on the host where the certificates lie.
  private static Path credentials(Lab lab) {
    String host = member(lab);
    try {
      Path folder = LocalProgram.CHECKOUT.resolve("target/stories/oracle");
      Files.createDirectories(folder);
      Files.write(
          folder.resolve("client.p12"),
          Base64.getMimeDecoder()
              .decode(
                  lab.must(
                      host,
                      FILES
                          + "openssl pkcs12 -export -passout pass:stories -in $cert -inkey $key | base64")));
      Files.writeString(folder.resolve("cas.pem"), lab.must(host, FILES + "cat $etcd $ca"));
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The first host that is a control plane with a member of etcd.
  private static String member(Lab lab) {
    String both = FILES + "cat /etc/kubernetes/admin.conf $cert";
    return Lab.HOSTS.stream()
        .filter(host -> lab.sh(host, both).exit() == 0)
        .findFirst()
        .orElseThrow();
  }

  private List<String> lines() {
    String text = LocalProgram.read(sampler.out());
    // The last line may be half written.
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
  }

  @Override
  public void close() {
    int seen = lines().size();
    if (!sampler.process().isAlive()) {
      throw new AssertionError("the oracle's own process ended: " + sampler.said());
    }
    Lab.catchMoment("a last sample", Duration.ofSeconds(60), () -> lines().size() > seen);
    sampler.signal("TERM");
    sampler.await(Duration.ofSeconds(10));
    judge(lines());
  }

  private void judge(List<String> lines) {
    String cluster = lines.getFirst().split("\t", -1)[4];
    assertThat(cluster).as("cluster ID of etcd").matches("[0-9]+");
    long before = Long.parseLong(lines.getFirst().split("\t", -1)[0]);
    int late = 0;
    long longest = 0;
    for (String line : lines) {
      String[] fields = line.split("\t", -1);
      int healthy = Integer.parseInt(fields[2]);
      int quorum = Integer.parseInt(fields[3]) / 2 + 1;
      if (apiMustServe) {
        assertThat(fields[1]).as("an API server is ready: %s", line).isEqualTo("200 ok");
      }
      if (votersMustServe) {
        assertThat(healthy).as("healthy voters: %s", line).isGreaterThanOrEqualTo(quorum);
      }
      assertThat(fields[4]).as("one cluster of etcd: %s", line).isEqualTo(cluster);
      long at = Long.parseLong(fields[0]);
      longest = Math.max(longest, at - before);
      late += at - before > LATE_MILLIS ? 1 : 0;
      before = at;
    }
    System.out.printf(
        "oracle: %d samples, %d of them later than %d ms after the one before, at most %d ms%n",
        lines.size(), late, LATE_MILLIS, longest);
  }
}
