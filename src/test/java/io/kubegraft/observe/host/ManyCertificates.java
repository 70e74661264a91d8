package io.kubegraft.observe.host;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import io.kubegraft.view.cluster.CertificateList;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;

/// For `bench/figures`: the survey and its list for many workers. Each host only waits, and then
/// gives the answer that the real script has given once.
record ManyCertificates(String answer, Duration takes) implements Fleet {

  /// As `--forks`.
  private static final int FORKS = 20;

  /// @param args how many hosts, the milliseconds of a login and the script, and an empty folder
  public static void main(String[] args) {
    RootedHost worker = new RootedHost("worker", Path.of(args[2]));
    worker.tool("systemctl", "exit 1");
    worker.file("/etc/kubernetes/kubelet-config.yaml", "port: 1\n");
    worker.file("/etc/kubernetes/kubelet.conf", "");
    worker.must(
        """
        set -e
        mkdir -p /etc/kubernetes/pki /var/lib/kubelet/pki && cd /etc/kubernetes/pki/
        new='openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=one' at=/var/lib/kubelet/pki/kubelet
        $new -keyout ca.key -out ca.crt
        $new -keyout $at.key -out $at.crt -CA ca.crt -CAkey ca.key
        cat $at.crt $at.key >$at-client-current.pem
        """,
        Duration.ofMinutes(1));
    String answer =
        worker.must(
            Script.of("read", "observe/host/certificates.sh").with("only", ""),
            Duration.ofMinutes(1));
    List<String> names =
        IntStream.range(0, Integer.parseInt(args[0])).mapToObj(n -> "w" + n).toList();

    long begin = System.nanoTime();
    CertificateSurvey found =
        CertificateProbe.survey(
            new ManyCertificates(answer, Duration.ofMillis(Long.parseLong(args[1]))), names, FORKS);
    long lines = new CertificateList(found, Optional.empty()).prometheus().lines().count();
    System.out.printf(
        "%d hosts: %.1f s, %d lines%n",
        found.hosts().size(), (System.nanoTime() - begin) / 1e9, lines);
  }

  @Override
  public Host host(String name) {
    return (Host)
        Proxy.newProxyInstance(
            Host.class.getClassLoader(),
            new Class<?>[] {Host.class},
            (_, _, _) -> {
              Thread.sleep(takes);
              return answer;
            });
  }

  @Override
  public <T> Map<String, Outcome<T>> each(List<String> names, int forks, Function<Host, T> work) {
    Map<String, Outcome<T>> outcomes = new ConcurrentHashMap<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(forks)) {
      names.forEach(name ->
          threads.execute(() -> outcomes.put(name, new Outcome.Done<>(work.apply(host(name))))));
    }
    return outcomes;
  }

  @Override
  public Set<String> opened() {
    return Set.of();
  }

  @Override
  public boolean silent(String name, Duration limit) {
    return false;
  }

  @Override
  public void close() {}
}
