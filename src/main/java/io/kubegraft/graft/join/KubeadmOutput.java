package io.kubegraft.graft.join;

import java.util.List;
import java.util.stream.IntStream;

/// What a `kubeadm join` that failed has printed, and the logs below it, with the reason first:
/// kubeadm itself says it last, after all that went well.
public final class KubeadmOutput {
  /// Begins the logs that a script prints after kubeadm's own words.
  public static final String LOGS = "--- kubelet log:";

  private static final int BEFORE = 8;
  private static final String HINT = "To see the stack trace";

  private KubeadmOutput() {}

  public static String reasonFirst(String printed) {
    List<String> lines = printed.strip().lines().toList();
    int logs = lines.indexOf(LOGS);
    List<String> said = logs < 0 ? lines : lines.subList(0, logs);
    List<String> below = logs < 0 ? List.of() : lines.subList(logs, lines.size());
    int reason =
        IntStream.range(0, said.size())
            .filter(i -> said.get(i).startsWith("error"))
            .findFirst()
            .orElse(Math.max(0, said.size() - 1));
    StringBuilder text = new StringBuilder();
    said.subList(reason, said.size()).stream()
        .filter(line -> !line.startsWith(HINT) && !line.isBlank())
        .forEach(line -> text.append(line).append('\n'));
    if (reason > 0) {
      text.append("--- earlier kubeadm output:\n");
      said.subList(Math.max(0, reason - BEFORE), reason)
          .forEach(line -> text.append(line).append('\n'));
    }
    below.forEach(line -> text.append(line).append('\n'));
    return text.toString().strip();
  }
}
