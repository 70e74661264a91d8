package io.kubegraft.graft.node;

import io.kubegraft.cluster.host.HostFacts.Leftovers;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.plan.node.CleaningCheck;
import io.kubegraft.plan.step.RemovalAction.CleanHost;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Removes from a host what made it a node: pods and their volumes, the kubelet's and Kubernetes'
/// configuration, the pod network's rules, routes and interfaces. The cluster's keys go whatever
/// else fails.
///
/// What others may use stays: the container runtime with its images, programs, kernel settings,
/// rules of other programs. So the host can join again at once, and a host that is also something
/// else goes on being that.
public final class HostCleaning implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String RESOLV_CONF = "/etc/resolv.conf";

  private final Host host;
  private final CleanHost action;

  public HostCleaning(Host host, CleanHost action) {
    this.host = host;
    this.action = action;
  }

  /// Empty folders alone prove nothing: containers run on without them.
  @Override
  public boolean check() {
    return host.run(
                """
                # check for what Kubernetes left
                for f in /etc/kubernetes /var/lib/kubelet /etc/cni/net.d; do
                  [ -z "$(ls -A "$f" 2>/dev/null)" ] || exit 1
                done
                """,
                LIMIT)
            .ok()
        && new StagedHost(host).paths().isEmpty()
        && new RuntimePods(host).ids().isEmpty()
        && Processes.running(host, Processes.CONTROL_PLANE).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    Leftovers found = own();
    Optional<String> withoutPlugin;
    // Pods first: the pod network's plugin needs its configuration and its keys.
    try {
      withoutPlugin = endPods(found, progress);
    } catch (StepException e) {
      deleteKeys();
      throw new StepException(
          e.code(), e.getMessage() + "\nThe cluster's keys are deleted from it.", e.next(), e);
    } catch (RemoteException e) {
      deleteKeys();
      throw e;
    }
    deleteKeys();
    WrittenSettings.takeBack(host);
    resolver();
    progress.at("unmounting volumes");
    VolumeMounts.all(host).unmount();
    progress.at("removing network rules and files");
    String left =
        host.must(
                Script.of("remove what Kubernetes left", "graft/node/clean.sh")
                    .with("nodes", String.join(" ", action.nodeAddresses()))
                    .arguments(action.podSubnets()),
                LIMIT)
            .strip();
    return Step.withNotes(
        "removed; the container runtime, its images and the binaries are kept",
        Stream.concat(
                withoutPlugin
                    .map(why -> "pods were removed without the plugin, because " + why)
                    .stream(),
                left.lines())
            .toList());
  }

  /// What is on the host, if it is of this cluster.
  private Leftovers own() {
    Leftovers found = new HostProbe().look(host, HostProbe.Ask.standard()).cluster();
    // Where a file tells the cluster, a runtime that gives no answer must not keep the keys there.
    boolean inPods =
        found.pods() || (found.ca().isEmpty() && !new RuntimePods(host).ids().isEmpty());
    CleaningCheck.objection(found, inPods, action.caFingerprint(), false)
        .ifPresent(why -> {
          throw new StepException(
              Code.REMOVAL,
              host.name() + ": nothing was removed: " + why,
              Next.kubegraft("check " + host.name()));
        });
    return found;
  }

  /// @return why pods had to go without the pod network's plugin
  private Optional<String> endPods(Leftovers found, Progress progress) {
    Optional<String> withoutPlugin = NodeDeletion.endKubeletAndPodNetworks(host, progress);
    progress.at("removing containers");
    if (found.manifests().stream().anyMatch(name -> name.startsWith("kube-apiserver."))) {
      NodeDeletion.endControlPlane(host);
    }
    new RuntimePods(host).removeAll();
    return withoutPlugin;
  }

  /// For a host that has left, and whose cleaning does not come next.
  void deleteOnlyKeys() {
    own();
    deleteKeys();
  }

  private void deleteKeys() {
    host.must(Script.of("delete the cluster's keys", "graft/node/keys.sh"), LIMIT);
    // Registries' keys are among the site's files.
    new Brought(host).takeAway();
  }

  /// The cluster's DNS doesn't answer a host that has left.
  private void resolver() {
    List<String> servers =
        host.must(
                """
                # find the cluster's DNS servers
                # A link leads to another program's file.
                [ ! -L /etc/resolv.conf ] || exit 0
                sed -n '/^clusterDNS:/,/^[^-]/s/^- *//p' /var/lib/kubelet/config.yaml 2>/dev/null
                exit 0
                """,
                LIMIT)
            .lines()
            .map(line -> line.replace("\"", "").strip())
            .toList();
    host.readText(RESOLV_CONF)
        .ifPresent(text ->
            ResolvConf.without(servers, text)
                .ifPresent(rest ->
                    host.write(
                        RESOLV_CONF, rest.getBytes(StandardCharsets.UTF_8), FileMode.root("644"))));
  }

  @Override
  public void verify(Progress progress) {
    host.must(
        """
        # check that nothing is left
        for f in /etc/kubernetes /var/lib/kubelet /etc/cni/net.d; do
          [ -z "$(ls -A "$f" 2>/dev/null)" ] || { echo "$f is not empty" >&2; exit 1; }
        done
        """,
        LIMIT);
  }
}
