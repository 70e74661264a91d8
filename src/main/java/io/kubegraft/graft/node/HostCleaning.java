package io.kubegraft.graft.node;

import io.kubegraft.cluster.HostFacts.Leftovers;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.plan.node.CleaningCheck;
import io.kubegraft.plan.step.RemovalAction.CleanHost;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// Removes from a host what made it a node: pods and their volumes, the kubelet's and Kubernetes'
/// configuration, the pod network's rules and interfaces.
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
        && new RuntimePods(host).ids().isEmpty()
        && Processes.running(host, Processes.CONTROL_PLANE).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    Leftovers found = new HostProbe().look(host, HostProbe.Ask.standard()).cluster();
    RuntimePods pods = new RuntimePods(host);
    boolean inPods = found.pods() || !pods.ids().isEmpty();
    CleaningCheck.objection(found, inPods, action.caFingerprint(), false)
        .ifPresent(why -> {
          throw new StepException(
              Code.REMOVAL,
              host.name() + ": nothing was removed: " + why,
              Next.kubegraft("check " + host.name()));
        });
    progress.at("stopping the kubelet");
    Processes.endKubelet(host);
    // Pods first: the pod network's programs still know their configuration, and as long as files
    // are there the next run goes on here.
    progress.at("removing containers");
    pods.remove(pods.ids());
    if (found.manifests().stream().anyMatch(name -> name.startsWith("kube-apiserver."))) {
      NodeDeletion.endControlPlane(host);
    }
    resolver();
    progress.at("removing volumes, network rules and files");
    String left = host.must(SCRIPT, LIMIT).strip();
    return "removed; the container runtime, its images and the programs stay"
        + (left.isEmpty() ? "" : "; " + left);
  }

  /// The cluster's DNS doesn't answer a host that has left.
  private void resolver() {
    List<String> servers =
        host.must(
                """
                # find the cluster's DNS servers
                sed -n '/^clusterDNS:/,/^[^-]/s/^- *//p' /var/lib/kubelet/config.yaml 2>/dev/null
                exit 0
                """,
                LIMIT)
            .lines()
            .map(line -> line.replace("\"", "").strip())
            .toList();
    host.read(RESOLV_CONF)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .ifPresent(text ->
            ResolvConf.without(servers, text)
                .ifPresent(rest ->
                    host.write(
                        RESOLV_CONF, rest.getBytes(StandardCharsets.UTF_8), FileMode.root("644"))));
  }

  private static final String SCRIPT =
      """
      # remove what Kubernetes left
      PATH=/usr/local/bin:/opt/bin:$PATH
      # Nothing is deleted below a mount. The kernel names them by their real path.
      kubelet=$(readlink -f /var/lib/kubelet)
      # Its pods may lie on a disk of their own.
      root=$(cat /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/*.conf \\
        /etc/kubernetes/kubelet.env /var/lib/kubelet/kubeadm-flags.env \\
        /etc/default/kubelet /etc/sysconfig/kubelet 2>/dev/null |
        tr '=\\042\\047 ' '\\n\\n\\n\\n' | sed -n '/^--root-dir$/{n;p;}' | tail -n 1)
      case $root in /?*) root=$(readlink -f "$root") ;; *) root=$kubelet ;; esac
      mounts() {
        while read -r _ place _; do
          case $place in "$kubelet"/* | "$root"/pods/* | "$root"/plugins/*) echo "$place" ;; esac
        done </proc/mounts | sort -r
      }
      mounts | while read -r place; do umount "$(printf '%b' "$place")" 2>/dev/null; done
      if [ -n "$(mounts)" ]; then
        echo "volumes are still mounted:" >&2; mounts >&2; exit 1
      fi
      # Root's kubeconfig, if it has this cluster alone; its certificate for etcd, if no etcd runs here.
      ca=$(grep -h certificate-authority-data: /etc/kubernetes/admin.conf 2>/dev/null | head -n 1)
      if [ -n "$ca" ] && grep -qF "$ca" /root/.kube/config 2>/dev/null &&
        [ "$(grep -c '^[- ]*server:' /root/.kube/config)" = 1 ]; then rm -f /root/.kube/config; fi
      [ -e /etc/etcd.env ] || [ -e /etc/etcd-events.env ] || rm -rf /etc/ssl/etcd
      # The local proxy's, if it is one: a control plane has none, and another cluster has others.
      if grep -q 'upstream kube_apiserver' /etc/nginx/nginx.conf 2>/dev/null; then
        rm -f /etc/nginx/nginx.conf /etc/nginx/nginx.conf.*~
        rmdir /etc/nginx 2>/dev/null
      fi
      rm -f /etc/systemd/system/kubelet.service
      rm -rf /etc/systemd/system/kubelet.service.d
      # Its labels, where its programs are those of packages.
      rm -f /etc/default/kubelet /etc/sysconfig/kubelet
      systemctl daemon-reload
      # Only rules and chains that name Kubernetes' or its network's own.
      own='KUBE-|CNI-|cali[-:]|FLANNEL-|CILIUM_'
      for tables in iptables ip6tables; do
        if command -v "$tables-save" >/dev/null && "$tables-save" 2>/dev/null | grep -qE "$own"; then
          "$tables-save" | grep -vE "$own" | "$tables-restore" || exit 1
        fi
      done
      if command -v nft >/dev/null; then
        for table in kube-proxy flannel-ipv4 flannel-ipv6; do
          for family in ip ip6; do nft delete table "$family" "$table" 2>/dev/null; done
        done
      fi
      # Virtual servers of the kernel go on without kube-proxy; those of NodePorts are on the host's
      # own addresses.
      if { [ -e /sys/class/net/kube-ipvs0 ] || [ -e /sys/class/net/kube-dummy-if ]; } &&
        grep -qE '^(TCP|UDP|SCTP|FWM) ' /proc/net/ip_vs 2>/dev/null; then
        if command -v ipvsadm >/dev/null; then
          ipvsadm -C || exit 1
        else
          echo "ipvsadm is not installed: IPVS services of the cluster stay until a reboot"
        fi
      fi
      for link in cni0 flannel.1 vxlan.calico kube-ipvs0 nodelocaldns \
        cilium_host cilium_net cilium_vxlan kube-bridge kube-dummy-if; do
        ip link delete "$link" 2>/dev/null
      done
      # That folder may hold other things, too.
      if [ "$root" != "$kubelet" ]; then
        for f in pods plugins plugins_registry pod-resources device-plugins checkpoints pki \
          cpu_manager_state memory_manager_state actuated_pods_state allocated_pods_state; do
          rm -rf "${root:?}/$f" || exit 1
        done
        rmdir "$root" 2>/dev/null
      fi
      # Last: as long as they are there the host isn't clean.
      for folder in /var/lib/kubegraft /var/lib/cni /etc/cni/net.d /var/lib/kubelet /etc/kubernetes; do
        [ ! -d "$folder" ] || find "$(readlink -f "$folder")" -mindepth 1 -depth -delete || exit 1
        # containerd stops when this one is removed.
        [ "$folder" = /etc/cni/net.d ] || rmdir "$folder" 2>/dev/null
      done
      exit 0
      """;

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
