package io.kubegraft.story;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Serves the lab's Kubernetes 1.34 and 1.35 and their etcd, as an operator's mirror does. It
/// listens in the lab's network, so it must be started after the lab.
final class ReleaseMirror implements AutoCloseable {
  private static final String PORT = "8471";
  private static final String URL = "http://127.0.0.1:" + PORT;

  /// The inventory variables that select it.
  static final String VARIABLES = "files_repo=%1$s kube_image_repo=%1$s".formatted(URL);

  private final LocalProgram.Running server;

  /// @param directory an empty one
  ReleaseMirror(Lab lab, Path directory) {
    Path releases = directory.resolve("releases");
    String site = directory.resolve("site").toString();
    lab.release(Lab.PREBUILT, releases);
    lab.release("1.35", releases);
    LocalProgram.run(
            List.of("bash", "src/test/resources/mirror-releases.sh", releases.toString(), site))
        .mustBeOk();
    String serve = "exec timeout 2h python3 -m http.server -b 127.0.0.1 -d \"$0\" " + PORT;
    server = lab.in(Map.of(), List.of("sh", "-c", serve, site));
    Lab.until(
        "the mirror",
        Duration.ofSeconds(30),
        () -> lab.in(Map.of(), List.of("curl", "-fs", "--noproxy", "*", URL)).await().exit() == 0);
  }

  @Override
  public void close() {
    server.signal("TERM");
    server.await(Duration.ofSeconds(10));
  }
}
