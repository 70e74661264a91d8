package io.kubegraft.plan.etcd;

import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.List;
import java.util.Optional;

/// kubeadm finds the members of a stacked etcd by the labels of pods. With another pod among them,
/// `kubeadm join --control-plane` and `kubeadm upgrade` wait for its address, and then fail.
public final class FalseMembers {
  private FalseMembers() {}

  /// @param pods of kube-system that have those labels, and are no members
  public static Optional<Refusal> refusal(List<String> pods) {
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.ETCD_STACKED,
                "kubeadm would fail: it treats every kube-system pod with the labels component=etcd"
                    + " and tier=control-plane as an etcd member. These pods are not members: "
                    + Many.names(pods),
                Next.kubectl("-n kube-system label pod " + Shell.words(pods) + " tier-")
                    .as("if a controller owns the pod, change its template instead")
                    .thenPlan()));
  }
}
