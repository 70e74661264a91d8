package io.kubegraft.graft.step;

import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// A script that systemd runs, so that it comes to its end when kubegraft is gone.
///
/// @param name its unit is `kubegraft-NAME`; only one of a name runs at a time
public record DetachedScript(Host host, String name, Script script) {
  /// @throws RemoteException with the end of its log, if it fails
  public void run(Duration limit) {
    launch("--wait", limit);
  }

  public void start() {
    launch("--no-block", Duration.ofSeconds(30));
  }

  private void launch(String option, Duration limit) {
    String path = "/var/lib/kubegraft/" + name + "-unit.sh";
    host.write(path, script.text().getBytes(StandardCharsets.UTF_8), FileMode.root("600"));
    host.must(
        Script.of("run the unit kubegraft-" + name, "graft/step/detached.sh")
            .with("unit", "kubegraft-" + name)
            .with("path", path)
            .with("option", option),
        limit);
  }
}
