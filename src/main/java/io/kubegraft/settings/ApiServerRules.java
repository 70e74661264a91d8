package io.kubegraft.settings;

import io.kubegraft.layout.AuditLog;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Edits with which an API server starts and looks healthy, but fails its clients or loses data.
public final class ApiServerRules {
  private static final String AUDIT_LOG = "--audit-log-path";

  private ApiServerRules() {}

  /// @param edits of the API server on one host
  public static Optional<String> harm(List<Edit> edits, ConfigFiles original) {
    PodManifest before = original.manifest(Subject.API_SERVER);
    PodManifest after =
        original.with(edits.stream().map(Edit::to).toList()).manifest(Subject.API_SERVER);
    return rejectedTokens(before.flags(), after.flags())
        .or(() -> lostAuditLog(before, after))
        .map(why -> Edit.mask(why, edits));
  }

  /// A token is valid if it shares an audience with the server. It has those that the server had
  /// when it was issued, so tokens from before an earlier change may have only the issuer.
  private static Optional<String> rejectedTokens(Flags before, Flags after) {
    List<String> accepted = audiences(before);
    List<String> issuers = issuers(before).stream().filter(accepted::contains).toList();
    List<String> needed = issuers.isEmpty() ? accepted : issuers;
    if (needed.isEmpty() || !Collections.disjoint(needed, audiences(after))) {
      return Optional.empty();
    }
    return Optional.of(
        "the API server would reject the tokens of all running pods; keep %s in api-audiences"
            .formatted(needed.getFirst()));
  }

  private static List<String> audiences(Flags flags) {
    List<String> listed = flags.items("api-audiences").toList();
    return listed.isEmpty() ? issuers(flags) : listed;
  }

  private static List<String> issuers(Flags flags) {
    return flags.items("service-account-issuer").toList();
  }

  private static Optional<String> lostAuditLog(PodManifest before, PodManifest after) {
    Optional<String> path = after.flags().get(AUDIT_LOG).filter(AuditLog::isFile);
    if (path.isEmpty() || after.isWritable(path.get())) {
      return Optional.empty();
    }
    boolean lostBefore =
        before.flags().get(AUDIT_LOG).equals(path) && !before.isWritable(path.get());
    return lostBefore
        ? Optional.empty()
        : Optional.of("the audit log %s %s".formatted(path.get(), AuditLog.NOT_MOUNTED));
  }

  /// Whether the API server starts to verify the kubelets' serving certificates.
  public static boolean verifiesKubelets(Edit edit) {
    return edit.to().key().equals("--kubelet-certificate-authority")
        && !edit.to().value().orElse("").isEmpty();
  }
}
