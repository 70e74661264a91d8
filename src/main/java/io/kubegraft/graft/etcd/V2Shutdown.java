package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Restarts a member without version 2 of etcd's API. While one member serves it, even a health
/// check writes an entry to the log of all, at which an etcd 3.6 ends.
public final class V2Shutdown implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /// Without --no-sync it asks any member, and the others may not serve that API.
  private static final String ETCDCTL =
      "%s; %s ETCDCTL_API=2 etcdctl --no-sync --endpoints $ETCD_ADVERTISE_CLIENT_URLS"
              .formatted(Next.exportEtcdVariables(EtcdEnv.PATH), Next.NO_PROXY)
          + " --ca-file $ETCD_TRUSTED_CA_FILE --cert-file $ETCD_CERT_FILE --key-file $ETCD_KEY_FILE";

  private final Host host;
  private final EtcdApi etcd;
  private final MemberRestart restart;

  /// @param servers throws unless all API servers are ready
  public V2Shutdown(
      Host host, EtcdApi etcd, UpgradeAction.EndV2 action, Consumer<Progress> servers) {
    this.host = host;
    this.etcd = etcd;
    this.restart = new MemberRestart(etcd, action.id(), action.name(), servers);
  }

  private EtcdMember member() {
    return restart.own(etcd.state()).orElseThrow(() -> failure("is no longer a member"));
  }

  private Optional<Integer> keys() {
    try {
      return etcd.v2Keys(member());
    } catch (EtcdCallException e) {
      throw failure("does not report whether it serves the v2 API: " + e.getMessage());
    }
  }

  @Override
  public String act(Progress progress) {
    if (keys().orElse(0) > 0) {
      throw V2Store.hasKeys(
          restart.name(),
          Next.on(host.name(), ETCDCTL + " ls -r")
              .as("lists them; replace ls -r with rm -r KEY to delete one")
              .thenApply());
    }
    String version = member().version();
    restart.prepare(_ -> Optional.empty(), progress);
    progress.at("restarting " + restart.name());
    ManagedFile env = new ManagedFile(host, EtcdEnv.PATH, Code.UPGRADE_ETCD);
    // No restart is lost by a kill here: the next plan asks the member, not its file.
    env.replace(env.text().replaceAll("(?m)^ETCD_ENABLE_V2=.*\\n?", ""));
    host.must(ServiceProgram.RESTART, LIMIT);
    restart.await(version, look(), progress);
    restart.servers().accept(progress);
    return "off";
  }

  @Override
  public void verify(Progress progress) {
    if (keys().isPresent()) {
      throw failure("still serves the v2 API: it is enabled somewhere other than /etc/etcd.env");
    }
  }

  private StepException failure(String what) {
    return new StepException(Code.UPGRADE_ETCD, restart.name() + " " + what, look());
  }

  private Next look() {
    return Next.on(host.name(), "systemctl cat etcd; journalctl -u etcd -n 50").thenApply();
  }
}
