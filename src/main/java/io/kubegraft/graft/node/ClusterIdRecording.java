package io.kubegraft.graft.node;

import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.RemovalAction.RecordId;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Writes the cluster's ID to a control plane. Cleaning the host deletes it.
public record ClusterIdRecording(Host host, RecordId action) implements Work {
  @Override
  public boolean check() {
    return host.readText(RecordId.FILE).equals(Optional.of(action.clusterId()));
  }

  @Override
  public String act(Progress progress) {
    host.write(
        RecordId.FILE, action.clusterId().getBytes(StandardCharsets.UTF_8), FileMode.root("644"));
    return "recorded";
  }

  /// The write is atomic, and fails unless it is complete.
  @Override
  public void verify(Progress progress) {}
}
