package io.kubegraft.graft.create;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.backup.BackupReader;
import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.graft.step.Reachability;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.layout.LayoutFile;
import io.kubegraft.layout.NodeTemplates;
import io.kubegraft.observe.host.CreationProbe;
import io.kubegraft.plan.create.OldServers;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;

/// The steps of a new cluster that need no API.
public record HostSetupWork(Host host) {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  public String claim(CreateAction.Claim action) {
    if (!CreationProbe.read(host).equals(action.seen())) {
      throw new StepException(
          Code.PLAN_CHANGED,
          host.name() + ": its CAs or its part in a cluster have changed since the plan was made",
          Next.applyWith("--plan"));
    }
    if (!action.oldServers().isEmpty()) {
      OldServers.refusal(
              host.name(), action.oldServers(), Reachability.tried(host, action.oldServers()))
          .ifPresent(refusal -> {
            throw new StepException(refusal.code(), refusal.what(), refusal.next());
          });
    }
    return mark(CreationState.Stage.BOOTSTRAP, action.identity());
  }

  public String advanceTo(CreationState.Stage stage) {
    return mark(stage, CreationProbe.read(host).identity());
  }

  private String mark(CreationState.Stage stage, String identity) {
    host.write(
        CreationState.MARKER,
        (stage + " " + identity + "\n").getBytes(StandardCharsets.UTF_8),
        FileMode.root("600"));
    return "recorded";
  }

  public String install(CreateAction.Install action) {
    host.must(
        Script.of("install binaries", "graft/create/install.sh")
            .with("folder", UpgradeAction.folder(action.version()))
            .arguments(action.files()),
        LIMIT);
    return "installed";
  }

  public String write(CreateAction.WriteFiles action) {
    Script script = Script.of("write configuration files", "graft/node/put-text.sh");
    for (LayoutFile file : action.files()) {
      script.then(
          "echo %s | put %s root:root %s"
              .formatted(
                  Base64.getEncoder().encodeToString(file.text().getBytes(StandardCharsets.UTF_8)),
                  Shell.quote(file.path()),
                  file.mode()));
    }
    if (action.files().contains(NodeTemplates.UNMANAGED_DEVICES)) {
      script.then("systemctl reload NetworkManager.service");
    }
    host.must(
        script
            .arguments(action.files().stream().map(LayoutFile::path).toList())
            .then("sync \"$@\""),
        LIMIT);
    return "written";
  }

  public String restore(CreateAction.RestoreFiles action, BackupKey key) {
    BackupReader.WithFiles backup = BackupReader.withFiles(Path.of(action.file()), key);
    if (!backup.contents().manifest().id().equals(action.backup())) {
      throw new StepException(
          Code.RESTORE,
          action.file() + " is not the backup that the plan was made for",
          Next.applyWith("--plan"));
    }
    Map<String, byte[]> files = backup.hosts().getOrDefault(action.source(), Map.of());
    action
        .paths()
        .forEach((path, old) ->
            host.write(
                path,
                Objects.requireNonNull(files.get(old)),
                FileMode.root(path.endsWith(".crt") ? "644" : "600")));
    return "restored";
  }

  public String etcdCa() {
    host.must(
        Script.of("generate the etcd CA", "graft/create/etcd-ca.sh")
            .with("folder", LayoutFile.ETCD_CERTIFICATES),
        LIMIT);
    return "in " + LayoutFile.ETCD_CERTIFICATES;
  }

  public String clusterKeys(CreateAction.ClusterKeys action) {
    host.must(
        Script.of("generate the cluster's keys", "graft/create/keys.sh")
            .with("config", LayoutFile.KUBEADM_CONFIG)
            .with("server", action.server())
            .with("encryption", action.encryption()),
        LIMIT);
    return "in " + LayoutFile.CERTIFICATES;
  }

  public String restoreMember(CreateAction.RestoreMember action) {
    host.must(
        Script.of("restore the snapshot", "graft/create/etcd.sh")
            .with("snapshot", BackupAction.SNAPSHOT)
            .with("token", action.token())
            .with("bump", action.bump())
            .then("restore_member"),
        Duration.ofMinutes(30));
    return "restored";
  }

  public String startMember() {
    host.must(Script.of("start etcd", "graft/create/etcd.sh").then("start_member"), LIMIT);
    return "started";
  }
}
