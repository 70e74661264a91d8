package io.kubegraft.graft.etcd;

import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Sites;
import io.kubegraft.release.Version;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Optional;

/// What opens a snapshot on a member's host: etcdutl, or an etcdctl before 3.6. Kubernetes' image
/// of etcd 3.6.4 has neither.
///
/// @param architecture as the names of etcd's archives have it
/// @param etcdctlAlone its version, where there is no etcdutl
public record SnapshotTool(String host, String architecture, Optional<Version> etcdctlAlone) {
  private static final Minor NEEDS_ETCDUTL = new Minor(3, 6);

  public static SnapshotTool on(Host host) {
    String[] said =
        host.must(
                Script.of("look for etcdutl", "observe/host/snapshot-tool.sh"),
                Duration.ofSeconds(30))
            .strip()
            .split(" ", 2);
    return new SnapshotTool(
        host.name(),
        said[0].replace("x86_64", "amd64").replace("aarch64", "arm64"),
        said.length == 2 ? Version.parse(said[1]) : Optional.empty());
  }

  public Optional<Refusal> refusal() {
    return etcdctlAlone
        .filter(version -> version.minor().compareTo(NEEDS_ETCDUTL) >= 0)
        .map(version ->
            new Refusal(
                Code.ETCD_SNAPSHOT,
                ("%s: etcdutl is missing, and etcdctl %s can neither check nor restore the snapshot"
                        + " that is taken there first")
                    .formatted(host, version.numbers()),
                install()));
  }

  /// Not beside etcdctl: that may be in a container.
  Next install() {
    return etcdctlAlone
        .map(version -> {
          String name = "etcd-%s-linux-%s".formatted(version, architecture);
          String archive =
              "%s/etcd-io/etcd/releases/download/%s/%s.tar.gz"
                  .formatted(Sites.OFFICIAL.github(), version, name);
          return Next.on(
                  host,
                  "curl -fsSL %s | tar -xzo -C /usr/local/bin --strip-components=1 %s"
                      .formatted(Shell.word(archive), Shell.word(name + "/etcdutl")))
              .as("or copy that file there from another machine");
        })
        .orElse(
            Next.words(
                "install etcdutl from the matching etcd release in /usr/local/bin on " + host))
        .thenApply();
  }
}
