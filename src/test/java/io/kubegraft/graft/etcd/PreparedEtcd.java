package io.kubegraft.graft.etcd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Three etcd members, grown once in each JVM and copied for every test. Growing them takes much
/// longer than starting a copy, and [EtcdGraftTest] tests the growth.
final class PreparedEtcd {
  private static Optional<RealEtcdHosts> template = Optional.empty();

  private PreparedEtcd() {}

  static synchronized RealEtcdHosts threeMembers(Path directory) throws IOException {
    if (template.isEmpty()) {
      template = Optional.of(grow());
    }
    return template.orElseThrow().startCopy(directory);
  }

  private static RealEtcdHosts grow() throws IOException {
    Path directory = Files.createTempDirectory("prepared-etcd");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory)));
    try (RealEtcdHosts hosts = RealEtcdHosts.founded(directory)) {
      for (int number = 2; number <= 3; number++) {
        hosts.makeReady(number);
        RealEtcdHosts.carryOut(hosts.add(number));
        RealEtcdHosts.carryOut(hosts.promote(number));
      }
      return hosts;
    }
  }

  private static void delete(Path directory) {
    try {
      new ProcessBuilder("rm", "-rf", directory.toString()).start().waitFor();
    } catch (IOException | InterruptedException e) {
      System.err.println(directory + " was not deleted: " + e);
    }
  }
}
