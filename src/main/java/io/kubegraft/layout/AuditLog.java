package io.kubegraft.layout;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.inventory.Settings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Where the API server writes its audit log. A file that is on no volume is lost with the
/// container.
public record AuditLog(Settings settings) {
  /// The rest of a sentence about the log's path.
  public static final String NOT_MOUNTED =
      "is on no writable volume, so it would be lost with the container; choose another path, or"
          + " add its directory to apiserver_extra_volumes with `readOnly: false`";

  /// A volume there would hide the binary, certificates or the policy.
  private static final String OCCUPIED =
      "/etc|/(usr|etc/(ssl|pki|ca-certificates|kubernetes/(ssl|pki|audit-policy)))(/.*)?";

  public static boolean isFile(String path) {
    return !path.matches("|-|/dev/std(out|err)");
  }

  /// In the pod; empty unless the log is a file.
  Optional<String> path() {
    return Optional.ofNullable(settings.keysOf(SettingPlace.API_SERVER).get("audit-log-path"))
        .map(JsonNode::asText)
        .filter(AuditLog::isFile);
  }

  /// The volumes that `kubernetes_audit` adds. As in Kubespray, the host's log directory is mounted
  /// at the directory of the log, unless the inventory mounts something there.
  public List<JsonNode> volumes() {
    JsonNode policy =
        YamlTree.parse(
            "{name: audit-policy, hostPath: /etc/kubernetes/audit-policy, mountPath: /etc/kubernetes/audit-policy, readOnly: true}");
    String path = path().orElse("");
    String directory = path.replaceFirst("/+[^/]*$", "");
    List<JsonNode> extra = settings.volumes(SettingPlace.API_SERVER);
    if (!directory.startsWith("/")
        || directory.matches(OCCUPIED)
        || isWritable(path, extra)
        || extra.stream().anyMatch(it -> mountPath(it).equals(directory))) {
      return List.of(policy);
    }
    return List.of(
        policy,
        YamlTree.object()
            .put("name", "audit-logs")
            .put("hostPath", "/var/log/kubernetes/audit")
            .put("mountPath", directory)
            .put("pathType", "DirectoryOrCreate"));
  }

  /// @param mounts each with `mountPath` and `readOnly`; the innermost counts
  public static boolean isWritable(String path, List<JsonNode> mounts) {
    return mounts.stream()
        .filter(it -> (path + "/").startsWith(mountPath(it) + "/"))
        .max(Comparator.comparingInt(it -> mountPath(it).length()))
        .filter(it -> !it.path("readOnly").asBoolean())
        .isPresent();
  }

  private static String mountPath(JsonNode mount) {
    return mount.path("mountPath").asText().replaceFirst("/$", "");
  }
}
