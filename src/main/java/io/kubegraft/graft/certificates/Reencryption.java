package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.host.EncryptionFile;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.view.run.Progress;
import java.util.List;

/// Has all stored again that etcd has under an encryption key which goes at this stage.
record Reencryption(
    LiveCluster cluster, Host host, TrustAction.Pair own, Rotation rotation, Stage stage)
    implements Work {

  private EncryptionFile file() {
    return KeyTurn.original(new TrustFiles(host), own, rotation);
  }

  /// Keys of etcd, by its own word.
  List<String> stale() {
    try {
      return cluster
          .etcd()
          .keysWith(cluster.etcd().state(), file().unreadableAt(stage, rotation))
          .stream()
          .map(Reported::line)
          .toList();
    } catch (EtcdCallException e) {
      throw new StepException(
          Code.ROTATION,
          "etcd's values can't be read: " + e.getMessage(),
          Next.kubegraft("status").thenApply(),
          e);
    }
  }

  @Override
  public boolean check() {
    return stale().isEmpty();
  }

  @Override
  public String act(Progress progress) {
    List<String> refused = cluster.api().storedObjects().rewrite(file().resources(), progress::at);
    if (!refused.isEmpty() && !check()) {
      throw new StepException(
          Code.ROTATION,
          "the API server refused to rewrite these:" + Many.lines(refused),
          Next.words("allow them to be updated, or delete them").thenApply());
    }
    return "rewritten";
  }

  @Override
  public void verify(Progress progress) {
    List<String> left = stale();
    if (!left.isEmpty()) {
      throw new StepException(
          Code.ROTATION,
          "etcd still has these encrypted with the key that will be dropped:" + Many.lines(left),
          Next.words(
                  "if their namespace is gone, create it again. If they belong to this cluster but its"
                      + " API no longer lists them, delete them with etcdctl del")
              .thenApply()
              .then(
                  Next.kubegraft("certs rotate encryption-key --rollback")
                      .as("if they belong to another cluster that shares this etcd")));
    }
  }

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
