package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Clients of the API who know nothing but its virtual address, from construction to {@link
/// #close}: each asks ten times a second, over a new connection, and once more if that breaks.
final class VirtualAddress implements AutoCloseable {
  static final String ADDRESS = "10.200.70.10";
  static final String ENDPOINT = ADDRESS + ":8443";
  private static final String OK = "ok ";

  /// What everybody may read, and what comes from etcd. Not /readyz: that says no when etcd takes
  /// two seconds, and on a busy machine being slow is no failure. An hour at the most.
  private static final String ASK =
      """
      n=0
      while [ $n -lt 36000 ]; do
        n=$((n + 1))
        began=$(date +%%s%%3N)
        said=$(curl --silent --show-error --fail --insecure --connect-timeout 3 --max-time 10 \\
          --retry 1 --retry-all-errors --retry-delay 0 --output /dev/null \\
          https://%s/api/v1/namespaces/kube-public/configmaps/cluster-info 2>&1) &&
          echo "ok $(($(date +%%s%%3N) - began))" || echo "$(date -u +%%T) failed:" $said
        sleep 0.1
      done
      """
          .formatted(ENDPOINT);

  private final Lab lab;
  private final LocalProgram.Running client;

  VirtualAddress(Lab lab) {
    this.lab = lab;
    this.client = lab.in(Map.of(), List.of("sh", "-c", ASK));
    Lab.until("a first answer", Duration.ofSeconds(20), () -> !answers().isEmpty());
  }

  private List<String> answers() {
    return LocalProgram.read(client.out()).lines().toList();
  }

  /// Control planes that have the address now.
  List<String> holders(String... hosts) {
    return holders(lab, List.of(hosts));
  }

  static List<String> holders(Lab lab, List<String> hosts) {
    return hosts.stream()
        .filter(host -> !lab.must(host, "ip -o addr show to " + ADDRESS).isBlank())
        .toList();
  }

  @Override
  public void close() {
    client.signal("TERM");
    client.await(Duration.ofSeconds(10));
    List<String> answers = answers();
    System.out.printf(
        "asked at the virtual address: %d times; the longest waits in ms: %s%n",
        answers.size(),
        answers.stream()
            .filter(answer -> answer.startsWith(OK))
            .map(answer -> Long.parseLong(answer.substring(OK.length())))
            .sorted(Comparator.reverseOrder())
            .limit(5)
            .toList());
    assertThat(answers.stream().filter(answer -> !answer.startsWith(OK))).as("failures").isEmpty();
  }
}
