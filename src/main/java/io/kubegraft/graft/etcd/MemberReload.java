package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Restarts a member of etcd as it is, for what it reads only at a start.
public record MemberReload(Host host, EtcdApi etcd) {

  /// @param servers throws unless all API servers are ready
  /// @return whether the API server on its host was restarted with it
  public boolean restart(Consumer<Work.Progress> servers, Work.Progress progress) {
    EtcdMember member = member();
    String name = member.name();
    String id = member.id();
    Next next = Next.kubegraft("status").thenApply();
    MemberRestart restart = new MemberRestart(etcd, id, name, servers);
    restart.prepare(_ -> Optional.empty(), progress);
    String version = restart.own(etcd.state()).map(EtcdMember::version).orElse("");
    progress.at("restarting " + name);
    boolean inPod = host.read(EtcdEnv.PATH).isEmpty();
    if (inPod) {
      StaticPod pod = new StaticPod(host, "etcd");
      pod.changeWithClientDown(
          pod.manifest(Code.NOT_WELL).text(), new StaticPod(host, StaticPod.API_SERVER));
    } else {
      host.must(ServiceProgram.RESTART, Duration.ofMinutes(10));
    }
    restart.await(version, next, progress);
    return inPod;
  }

  /// Returns when a host may go away for a while, and its member does not lead.
  ///
  /// @param member its ID; empty for a host without one
  public static void prepare(
      EtcdApi etcd,
      Optional<String> member,
      Consumer<Work.Progress> servers,
      Work.Progress progress) {
    member.ifPresentOrElse(
        id ->
            new MemberRestart(etcd, id, "member " + id, servers)
                .prepare(_ -> Optional.empty(), progress),
        () -> servers.accept(progress));
  }

  /// The member that runs on this host.
  public EtcdMember member() {
    String name = EtcdPeerList.read(host).value("ETCD_NAME").orElse("");
    return etcd.state().members().stream()
        .filter(member -> member.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new StepException(
                Code.NOT_WELL,
                host.name() + ": etcd has no member " + name,
                Next.kubegraft("status").thenApply()));
  }
}
