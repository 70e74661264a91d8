package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.StepException;
import java.util.Optional;

/// The member of etcd that `kubeadm join` adds beside a new API server.
public interface JoiningMember {
  /// Right before kubeadm adds it.
  ///
  /// @param name what it will be called
  /// @throws StepException if etcd is not well enough for it
  void demandRoom(String name);

  /// How far it has come, in words; empty as long as etcd does not list it.
  Optional<String> standing();

  /// What becomes of it when the join has failed.
  ///
  /// @return the same failure, with what was done
  StepException after(StepException failure);
}
