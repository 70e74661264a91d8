package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.ControlPlaneAction.FollowEndpoint;
import io.kubegraft.plan.step.ControlPlaneAction.Kubeconfigs;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;

/// Points a host's kubeconfigs to the cluster's endpoint. Right before it the API must answer
/// there, with a certificate of the cluster, as this host sees it: a kubelet that is led nowhere
/// takes its node out of service.
public final class EndpointFollow implements Work {
  private final LiveCluster cluster;
  private final Host host;
  private final FollowEndpoint action;
  private final KubeconfigServers kubeconfigs;

  public EndpointFollow(LiveCluster cluster, Host host, FollowEndpoint action) {
    this.cluster = cluster;
    this.host = host;
    this.action = action;
    this.kubeconfigs = new KubeconfigServers(host, new Kubeconfigs(action.servers()));
  }

  @Override
  public boolean check() {
    return kubeconfigs.check();
  }

  @Override
  public String act(Progress progress) {
    progress.at("connecting to the API at " + action.endpoint());
    String name = HostPort.host(action.endpoint());
    Health ready = cluster.readyAt(host, name, Integer.parseInt(HostPort.port(action.endpoint())));
    if (!ready.isHealthy()) {
      throw new StepException(
          Code.ENDPOINT,
          host.name()
              + ": the API at "
              + action.endpoint()
              + " is "
              + ready.inWords()
              + "; nothing was changed there",
          Next.on(host.name(), "getent hosts " + name).as("shows what it resolves to").thenApply());
    }
    return kubeconfigs.act(progress);
  }

  @Override
  public void verify(Progress progress) {
    kubeconfigs.verify(progress);
  }
}
