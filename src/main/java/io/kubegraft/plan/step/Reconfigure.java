package io.kubegraft.plan.step;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.ContainerdConfig;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import java.util.List;
import java.util.Optional;

/// Changes settings in one store. On a host, all edits have the same subject.
///
/// @param nodeName of the step's host
/// @param edits empty if an interrupted run has written a ConfigMap that its pods have yet to load
/// @param change its ID in the [Ledger]
public record Reconfigure(Store store, String nodeName, List<Edit> edits, String change, Mode mode)
    implements Action {
  public static final Next FIX = Next.words("fix or remove that variable").thenApply();

  public static Refusal unconfirmed(String host) {
    return new Refusal(
        Code.RECONFIGURE,
        host
            + ": another run has changed its settings, and that change is neither confirmed nor rolled back",
        Next.on(host, "systemctl start kubegraft-rollback")
            .as("rolls it back, if that run is dead")
            .thenApply());
  }

  public enum Mode {
    LIVE,
    /// The node is drained, and the kubelet's CPU and memory assignments are deleted.
    DRAINED,
    /// The node has just joined, so the plan could not know its values.
    NEW_NODE
  }

  public Subject subject() {
    return edits.getFirst().to().subject();
  }

  public List<DesiredValue> values() {
    return edits.stream().map(Edit::to).toList();
  }

  /// The component that restarts on its host.
  public Optional<String> restarts() {
    if (store != Store.HOST) {
      return Optional.empty();
    }
    return subject().isServer() || subject() == Subject.KUBELET
        ? Optional.of(subject().title())
        : values().stream()
            .filter(it -> it.key().equals(ContainerdConfig.KEY))
            .findFirst()
            .map(_ -> "containerd");
  }

  @Override
  public Handling handling() {
    return new Handling(
        store != Store.HOST
            ? "set-config"
            : subject().isServer()
                ? "set-server"
                : subject() == Subject.KUBELET ? "set-kubelet" : "set-host",
        Handling.Lane.OPEN,
        Handling.Guarded.IF_IT_DISRUPTS_WITH_PATIENCE,
        store == Store.HOST && subject().isServer()
            ? Handling.Watched.WITH_WATCH
            : Handling.Watched.WITHOUT_WATCH,
        Handling.Purpose.CHANGES_HOST,
        declaredEffects());
  }

  private List<Effect> declaredEffects() {
    boolean live =
        store != Store.KUBEADM_FILE && store != Store.KUBEADM_MAP && store != Store.KUBELET_MAP;
    Effect settings = new Effect.ChangesSettings(live, change.isEmpty());
    return switch (store) {
      case HOST ->
          subject().isServer()
              ? List.of(
                  settings,
                  new Effect.AffectsAllNodes(),
                  new Effect.ChangesManifests(List.of(subject().title())))
              : List.of(settings);
      case KUBE_PROXY_MAP, COREDNS_MAP, NODE_CACHE_MAP ->
          List.of(settings, new Effect.AffectsAllNodes());
      case KUBEADM_FILE, KUBEADM_MAP, KUBELET_MAP -> List.of(settings);
    };
  }

  @Override
  public Optional<String> planSummary(Extent extent) {
    if (mode == Mode.NEW_NODE) {
      return Optional.empty();
    }
    return Optional.of(
        (change.isEmpty() ? "roll back" : "change") + " settings on " + extent.changedHosts());
  }

  @Override
  public String headline() {
    return switch (store) {
      case HOST -> "reconfigure " + subject().title();
      case KUBEADM_FILE -> "update " + ConfigFiles.KUBEADM;
      case KUBEADM_MAP, KUBELET_MAP -> "update ConfigMap " + store.configMap();
      case KUBE_PROXY_MAP -> "update ConfigMap kube-proxy; restart one of its pods, then all";
      case COREDNS_MAP, NODE_CACHE_MAP ->
          "update ConfigMap " + store.configMap() + "; wait until its pods have reloaded it";
    };
  }

  @Override
  public List<String> details() {
    return edits.stream()
        .map(edit -> mode == Mode.NEW_NODE ? edit.to().toString() : edit.toString())
        .toList();
  }

  @Override
  public String inWords() {
    return headline() + (edits.isEmpty() ? "" : ": " + String.join("; ", details()));
  }
}
