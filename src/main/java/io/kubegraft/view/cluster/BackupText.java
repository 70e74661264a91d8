package io.kubegraft.view.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.backup.BackupManifest;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.view.text.Json;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Page;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;

/// What is in a backup, for `backup --verify`.
public final class BackupText {
  private BackupText() {}

  public static String render(BackupContents backup, Look look) {
    BackupManifest manifest = backup.manifest();
    Page page = new Page(look);
    page.line(look.green("✔") + " " + Reported.line(backup.file()) + " is intact");
    page.gap();
    page.fact("Cluster", manifest.cluster());
    page.fact("Taken", manifest.taken());
    page.fact("Kubernetes", manifest.kubernetes());
    page.fact(
        "etcd",
        "%s, revision %d, %s"
            .formatted(
                manifest.etcd(), manifest.revision(), Sizes.inWords(backup.snapshotBytes())));
    page.fact("Files", backup.hostFiles().size() + " of " + Many.names(manifest.hosts()));
    page.fact("Nodes", Many.names(backup.stored().names("nodes")));
    page.fact("Namespaces", String.join(", ", backup.stored().names("namespaces")));
    page.fact(
        "Objects",
        backup.stored().counts().entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .map(kind -> kind.getValue() + " " + kind.getKey())
            .collect(Collectors.joining(", ")));
    return page.text();
  }

  public static String json(BackupContents backup) {
    BackupManifest manifest = backup.manifest();
    ObjectNode node =
        Json.object()
            .put("format", Json.FORMAT)
            .put("file", backup.file())
            .put("cluster", manifest.cluster())
            .put("taken", manifest.taken())
            .put("kubernetes", manifest.kubernetes())
            .put("etcd", manifest.etcd())
            .put("revision", manifest.revision())
            .put("snapshotBytes", backup.snapshotBytes());
    node.set("files", Json.array(backup.hostFiles()));
    node.set("nodes", Json.array(backup.stored().names("nodes")));
    node.set("namespaces", Json.array(backup.stored().names("namespaces")));
    backup.stored().counts().forEach(node.putObject("objects")::put);
    return Json.document(node);
  }
}
