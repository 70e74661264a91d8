package io.kubegraft.observe.host;

/// Shell functions that find the processes of the cluster's components, by their unit or by their
/// static pod: for those who look, and those who change.
public final class OwnProcesses {
  private OwnProcesses() {}

  public static String functions() {
    return Script.named("processes.sh");
  }
}
