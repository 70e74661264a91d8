package io.kubegraft.story;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/// Keeps what explains a failed story, before the next one resets the lab.
final class FailureLogs {
  private static final String OF_A_HOST =
      """
      timeout 20 kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes,pods,events -A -o wide
      timeout 10 crictl ps -a
      journalctl --no-pager -o short-precise -n 5000
      tail -n 300 /var/log/pods/*/*/*.log
      """;

  private FailureLogs() {}

  /// @param states kubegraft's state folders
  static void keep(Path folder, Throwable failure, Collection<Path> states) {
    try {
      LocalProgram.run(List.of("rm", "-rf", folder.toString())).mustBeOk();
      Files.createDirectories(folder.resolve("runs"));
      StringWriter trace = new StringWriter();
      failure.printStackTrace(new PrintWriter(trace));
      Files.writeString(folder.resolve("failure.txt"), trace.toString());
      for (Path state : states) {
        Path runs = state.resolve("kubegraft/runs");
        if (Files.isDirectory(runs)) {
          LocalProgram.run(List.of("cp", "-a", runs.toString(), folder.toString())).mustBeOk();
        }
      }
      for (String host : Lab.HOSTS) {
        Files.writeString(
            folder.resolve(host + ".log"),
            LocalProgram.run(List.of("lab/lab", "sh", host, "sh", "-c", OF_A_HOST)).said());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
