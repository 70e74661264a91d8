package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.EtcdAction.PeerList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.util.Optional;
import java.util.TreeSet;

/// Brings the list of members in /etc/etcd.env up to date on disk. etcd reads it only when it has
/// no data yet, so nothing is restarted; it is for people, and for Kubespray, who compare.
public final class EtcdPeerList implements Work {

  private final Host host;
  private final PeerList action;

  public EtcdPeerList(Host host, PeerList action) {
    this.host = host;
    this.action = action;
  }

  /// The same members, in whatever order.
  @Override
  public boolean check() {
    return read(host)
        .value(EtcdEnv.PEERS)
        .map(list -> new TreeSet<>(java.util.List.of(list.split(","))))
        .equals(Optional.of(new TreeSet<>(action.peers())));
  }

  @Override
  public String act(Progress progress) {
    write(host, read(host).withPeers(action.peers()));
    return "members listed: " + action.peers().size();
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.ETCD_LIST,
          host.name() + ": " + EtcdEnv.PATH + " does not list " + String.join(",", action.peers()),
          Next.on(host.name(), "grep " + EtcdEnv.PEERS + "= " + EtcdEnv.PATH));
    }
  }

  /// How etcd is started on a host: as a service, or in kubeadm's pod.
  static Optional<EtcdEnv> find(Host host) {
    return host.readText(EtcdEnv.PATH)
        .map(EtcdEnv::new)
        .or(() ->
            host.readText(EtcdEnv.POD)
                .or(() -> host.readText(EtcdEnv.POD_KEPT))
                .map(EtcdEnv::ofPod));
  }

  static EtcdEnv read(Host host) {
    return find(host)
        .orElseThrow(() ->
            new StepException(
                Code.ETCD_LIST, host.name() + ": there is no " + EtcdEnv.PATH, Next.apply()));
  }

  static void write(Host host, EtcdEnv env) {
    new ManagedFile(host, EtcdEnv.PATH, Code.ETCD_LIST).replace(env.text());
  }
}
