package io.kubegraft.cluster.host;

/// What a host tells of `--stage`. No run relies on it: each step looks at the host again.
///
/// @param version of Kubernetes
/// @param at when it began or ended, such as `2026-03-01T10:00:00Z`
/// @param complete false if that run did not come to its end
public record Staged(String version, String at, boolean complete) {
  /// Has the line `VERSION TIME begun` or `VERSION TIME complete`.
  public static final String MARK = "/var/lib/kubegraft/staged";

  /// Lists the paths that a new host did not have before. It is there until the host gets all files
  /// of a node.
  public static final String FILES = "/var/lib/kubegraft/staged-files";

  public String inWords() {
    return (complete ? "staged for " : "partly staged for ")
        + version
        + " on "
        + at.substring(0, at.indexOf('T'));
  }
}
