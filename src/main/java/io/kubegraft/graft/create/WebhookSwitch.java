package io.kubegraft.graft.create;

import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.layout.LayoutFile;
import io.kubegraft.layout.WebhookPlugins;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Disables and enables admission webhooks on the first API server of a rebuilt cluster. Only its
/// manifest changes: kubeadm's configuration, which the other control planes get, never does.
///
/// @param ready that API server's `/readyz`
public record WebhookSwitch(Host host, Supplier<Health> ready) implements StaticPod.Server {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Pattern FLAG = Pattern.compile("--(en|dis)able-admission-plugins=[\\w,]*");

  public static WebhookSwitch on(Host host) {
    return new WebhookSwitch(
        host,
        () -> {
          try (LiveCluster cluster = LiveCluster.on(host)) {
            return cluster.readyAt(host, "127.0.0.1", Blueprint.API_PORT);
          }
        });
  }

  /// Runs before `kubeadm init`. An interrupted run may have enabled the webhooks already, and
  /// kubeadm must not mistake that server for the new one.
  void disable(Progress progress) {
    writeManifest(WebhookPlugins.disabledIn(kubeadmConfig()));
    if (!pod().pids().isEmpty()) {
      pod().await(this, LIMIT, progress);
    }
  }

  public String enable(Progress progress) {
    writeManifest(kubeadmConfig());
    pod().await(this, LIMIT, progress);
    return "enabled";
  }

  private String kubeadmConfig() {
    return new ManagedFile(host, LayoutFile.KUBEADM_CONFIG, code()).text();
  }

  private void writeManifest(String config) {
    host.must(
        Script.of("write the API server's manifest", "graft/create/apiserver.sh")
            .with("text", config),
        LIMIT);
  }

  private StaticPod pod() {
    return new StaticPod(host, StaticPod.API_SERVER);
  }

  @Override
  public String title() {
    return "API server";
  }

  @Override
  public int port() {
    return Blueprint.API_PORT;
  }

  @Override
  public String settings(String manifest) {
    return String.join(" ", FLAG.matcher(manifest).results().map(MatchResult::group).toList());
  }

  @Override
  public Optional<String> difference(String manifest, List<String> flags) {
    String running = settings(String.join(" ", flags));
    return running.equals(settings(manifest)) ? Optional.empty() : Optional.of(running);
  }

  @Override
  public Optional<String> notReady() {
    Health health = ready.get();
    return health.isHealthy() ? Optional.empty() : Optional.of("is " + health.inWords());
  }

  @Override
  public Code code() {
    return Code.CREATE;
  }

  @Override
  public Next next() {
    return pod().logCommand().thenApply();
  }
}
