package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.ALWAYS;
import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.ALONE;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_WITHOUT_JOINS;
import static io.kubegraft.plan.step.Handling.Lane.PROXIES;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Purpose.UPDATES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.plan.step.Effect.AffectsAllNodes;
import io.kubegraft.plan.step.Effect.JoinsControlPlane;
import io.kubegraft.plan.step.Effect.RedirectsApiServer;
import io.kubegraft.plan.step.Effect.RedirectsKubelet;
import io.kubegraft.plan.step.Effect.RestartsKubelet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Steps that make a host a control plane, and those by which the others learn of it.
public sealed interface ControlPlaneAction extends Action {
  String KUBELET_CONF = "/etc/kubernetes/kubelet.conf";

  /// Brings the ClusterConfiguration in ConfigMap kube-system/kubeadm-config up to date: it is what
  /// a joining control plane starts from.
  ///
  /// @param etcdEndpoints client URLs of all members, sorted
  /// @param addSans names and addresses that `apiServer.certSANs` lacks
  /// @param dropSans those of control planes that leave
  /// @param endpoint `controlPlaneEndpoint`, host:port, if it must change
  record KubeadmConfig(
      List<String> etcdEndpoints,
      List<String> addSans,
      List<String> dropSans,
      Optional<String> endpoint)
      implements ControlPlaneAction {
    public KubeadmConfig {
      etcdEndpoints = List.copyOf(etcdEndpoints);
      addSans = List.copyOf(addSans);
      dropSans = List.copyOf(dropSans);
    }

    public KubeadmConfig(List<String> etcdEndpoints, List<String> addSans) {
      this(etcdEndpoints, addSans, List.of(), Optional.empty());
    }

    @Override
    public Handling handling() {
      return new Handling(
          "kubeadm-config",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          UPDATES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "update ConfigMap kubeadm-config: " + String.join("; ", details());
    }

    @Override
    public String headline() {
      return "update ConfigMap kubeadm-config";
    }

    @Override
    public List<String> details() {
      List<String> details = new ArrayList<>();
      if (!etcdEndpoints.isEmpty()) {
        details.add("etcd endpoints: " + String.join(", ", etcdEndpoints));
      }
      if (!addSans.isEmpty()) {
        details.add("add to certSANs: " + String.join(", ", addSans));
      }
      if (!dropSans.isEmpty()) {
        details.add("remove from certSANs: " + String.join(", ", dropSans));
      }
      endpoint.ifPresent(server -> details.add("controlPlaneEndpoint: " + server));
      return details;
    }
  }

  /// Leads whoever joins from now on to this API server, by ConfigMap kube-public/cluster-info.
  ///
  /// @param server URL
  record ClusterInfo(String server) implements ControlPlaneAction {
    @Override
    public Handling handling() {
      return new Handling(
          "cluster-info",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          UPDATES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "point ConfigMap cluster-info to " + server;
    }
  }

  /// Points kubeconfigs on a host that stays to another API server, and restarts what reads them.
  ///
  /// @param servers URL by path
  record Kubeconfigs(Map<String, String> servers) implements ControlPlaneAction {
    public Kubeconfigs {
      servers = Map.copyOf(servers);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "kubeconfigs",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          UPDATES_HOST,
          servers.containsKey(KUBELET_CONF)
              ? List.of(
                  new RestartsKubelet(),
                  new RedirectsKubelet(servers.getOrDefault(KUBELET_CONF, "")))
              : List.of());
    }

    @Override
    public String inWords() {
      return "point "
          + String.join(
              ", ",
              servers.entrySet().stream()
                  .map(each -> each.getKey() + " to " + each.getValue())
                  .sorted()
                  .toList());
    }

    @Override
    public List<PlannedFile> writes() {
      return servers.entrySet().stream()
          .map(each -> new PlannedFile(each.getKey(), "kubegraft", "server: " + each.getValue(), 0))
          .sorted(Comparator.comparing(PlannedFile::path))
          .toList();
    }
  }

  /// Has the operator's own command tell the load balancer of an API server.
  ///
  /// @param in whether it comes; else it goes
  /// @param server host:port
  /// @param command as the inventory has it
  record Balancer(boolean in, String nodeName, String server, String command)
      implements ControlPlaneAction {
    @Override
    public Handling handling() {
      return new Handling(
          in ? "balancer-in" : "balancer-out",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          UPDATES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "run locally: " + command + (in ? " in " : " out ") + nodeName + " " + server;
    }
  }

  /// Gives an API server a certificate that names one address more. It takes that up as it runs.
  record NameApiServer(String nodeName, String name) implements ControlPlaneAction {
    @Override
    public Handling handling() {
      return new Handling(
          "certificate", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITH_WATCH, UPDATES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "issue an API server certificate that also names " + name;
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(
          PlannedFile.made("/etc/kubernetes/ssl/apiserver.crt", "kubeadm"),
          PlannedFile.made("/etc/kubernetes/ssl/apiserver.key", "kubeadm"));
    }
  }

  /// Leads a host to the cluster's endpoint, if the API answers there as seen from this host.
  ///
  /// @param endpoint host:port
  /// @param servers URL by path of the kubeconfig
  record FollowEndpoint(String endpoint, Map<String, String> servers)
      implements ControlPlaneAction {
    public FollowEndpoint {
      servers = Map.copyOf(servers);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "endpoint",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          UPDATES_HOST,
          servers.containsKey(KUBELET_CONF) ? List.of(new RestartsKubelet()) : List.of());
    }

    @Override
    public String inWords() {
      return "point "
          + servers.keySet().stream().sorted().collect(Collectors.joining(", "))
          + " to "
          + endpoint
          + ", if the API responds there";
    }

    @Override
    public List<PlannedFile> writes() {
      return new Kubeconfigs(servers).writes();
    }
  }

  /// Leads kube-proxy on every node to another address of the API, by its ConfigMap, and starts its
  /// pods anew.
  ///
  /// @param server URL
  record KubeProxy(String server) implements ControlPlaneAction {
    @Override
    public Handling handling() {
      return new Handling(
          "kube-proxy",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          UPDATES_HOST,
          List.of(new AffectsAllNodes()));
    }

    @Override
    public String inWords() {
      return "point kube-proxy to " + server + " on every node, and restart it node by node";
    }
  }

  /// Brings what all control planes share, byte for byte, from one of them: the cluster's CAs and
  /// service-account keys, encryption, audit, admission and scheduler configuration. Keys pass
  /// through memory only.
  ///
  /// @param paths files, sorted
  /// @param from the donor's identity, which is rewritten in /etc/kubernetes/kubeadm-config.yaml
  record CopyShared(String donor, Identity from, Identity to, List<String> paths)
      implements ControlPlaneAction {
    public CopyShared {
      paths = List.copyOf(paths);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "shared", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "copy "
          + (paths.size() == 1 ? "1 file" : paths.size() + " files")
          + " that all control planes share from "
          + donor;
    }

    @Override
    public List<PlannedFile> writes() {
      return paths.stream()
          .map(path ->
              new PlannedFile(
                  path,
                  donor,
                  path.equals("/etc/kubernetes/kubeadm-config.yaml")
                      ? "name and addresses rewritten"
                      : "",
                  0))
          .toList();
    }

    @Override
    public List<String> others() {
      return List.of(donor);
    }
  }

  /// `kubeadm join --control-plane` with a bootstrap token of its own, deleted afterwards.
  ///
  /// @param coordinator inventory name of the control plane through which it is done
  /// @param address its own, that its API server advertises
  /// @param endpoint host:port of the API for discovery
  /// @param ignored kubeadm preflight checks that are left out
  /// @param taints all that the node shall have; none of kubeadm's own unless it is in here
  /// @param servers where each kubeconfig (path) shall point in the end, as on its siblings
  /// @param certificates the folder of its certificates
  /// @param stacked whether kubeadm also runs a member of etcd there
  record JoinControlPlane(
      String coordinator,
      String donor,
      String nodeName,
      String address,
      String endpoint,
      String caPin,
      List<String> ignored,
      Map<String, String> labels,
      List<String> taints,
      Map<String, String> servers,
      String certificates,
      boolean stacked)
      implements ControlPlaneAction {
    public JoinControlPlane {
      ignored = List.copyOf(ignored);
      labels = Map.copyOf(labels);
      taints = List.copyOf(taints);
      servers = Map.copyOf(servers);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "join",
          ALONE,
          ALWAYS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of(new JoinsControlPlane(nodeName, address, taints.isEmpty(), stacked)));
    }

    @Override
    public String inWords() {
      return "kubeadm join as control plane through "
          + endpoint
          + (stacked ? ", with an etcd member" : "")
          + (taints.isEmpty() ? ", without taints: it also runs workloads" : "");
    }

    @Override
    public List<PlannedFile> writes() {
      List<PlannedFile> files = new ArrayList<>();
      Stream.of(
              "/etc/kubernetes/manifests/kube-apiserver.yaml",
              "/etc/kubernetes/manifests/kube-controller-manager.yaml",
              "/etc/kubernetes/manifests/kube-scheduler.yaml",
              certificates + "/apiserver.crt",
              certificates + "/apiserver.key",
              certificates + "/apiserver-kubelet-client.crt",
              certificates + "/apiserver-kubelet-client.key",
              certificates + "/front-proxy-client.crt",
              certificates + "/front-proxy-client.key")
          .forEach(path -> files.add(PlannedFile.made(path, "kubeadm join")));
      if (stacked) {
        Stream.of(
                "/etc/kubernetes/manifests/etcd.yaml",
                certificates + "/apiserver-etcd-client.crt",
                certificates + "/apiserver-etcd-client.key",
                certificates + "/etcd/healthcheck-client.crt",
                certificates + "/etcd/healthcheck-client.key",
                certificates + "/etcd/peer.crt",
                certificates + "/etcd/peer.key",
                certificates + "/etcd/server.crt",
                certificates + "/etcd/server.key")
            .forEach(path -> files.add(PlannedFile.made(path, "kubeadm join")));
      }
      Stream.of("admin", "controller-manager", "scheduler", "kubelet")
          .map(name -> "/etc/kubernetes/" + name + ".conf")
          .forEach(path ->
              files.add(
                  new PlannedFile(
                      path,
                      "kubeadm join",
                      servers.containsKey(path) ? "server: " + servers.get(path) : "",
                      0)));
      files.add(
          new PlannedFile(
              "/etc/kubernetes/kubeadm-controlplane.yaml",
              "kubegraft",
              "like " + donor + "'s, no token",
              0));
      return files;
    }

    @Override
    public List<String> others() {
      return List.of(donor);
    }
  }

  /// Moves the copied renewal timer to a time at which no other control plane restarts.
  ///
  /// @param others inventory names of the other control planes
  record RenewalSlot(List<String> others) implements ControlPlaneAction {
    public static final String TIMER = "/etc/systemd/system/k8s-certs-renew.timer";

    public RenewalSlot {
      others = List.copyOf(others);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "renewal-slot",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "give k8s-certs-renew.timer a time that no other control plane has";
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(new PlannedFile(TIMER, "kubegraft", "OnCalendar", 0));
    }
  }

  /// Makes a live worker a control plane. It keeps its Node, its kubelet's identity and its pods.
  ///
  /// @param join its labels and taints are those that mark a control plane
  /// @param detour host:port of the API server that the node uses while it has no local proxy
  /// @param kubeletServer the URL that its kubelet uses afterwards
  /// @param ownNames names of the API that every host of this cluster resolves to itself
  record PromoteWorker(
      JoinControlPlane join, String detour, String kubeletServer, List<String> ownNames)
      implements ControlPlaneAction {
    public PromoteWorker {
      ownNames = List.copyOf(ownNames);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "promote-worker",
          ALONE,
          ALWAYS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of(
              new JoinsControlPlane(join.nodeName(), join.address(), false, join.stacked()),
              new RestartsKubelet()));
    }

    @Override
    public String inWords() {
      return "promote the worker to a control plane"
          + (join.stacked() ? " with an etcd member" : "")
          + "; its kubelet may restart, and its pods keep running";
    }

    @Override
    public List<PlannedFile> writes() {
      return join.writes();
    }

    @Override
    public List<String> others() {
      return join.others();
    }
  }

  /// Brings a running API server up to date: certificate, where it lacks a SAN, and
  /// `--etcd-servers`.
  ///
  /// @param etcdServers client URLs, sorted
  /// @param sans what its certificate must name; reissued only if one lacks, the old pair kept
  record UpdateApiServer(String nodeName, List<String> etcdServers, List<String> sans)
      implements ControlPlaneAction {
    public UpdateApiServer {
      etcdServers = List.copyOf(etcdServers);
      sans = List.copyOf(sans);
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(
          new PlannedFile(
              "/etc/kubernetes/manifests/kube-apiserver.yaml", "kubegraft", "--etcd-servers", 0),
          new PlannedFile(
              "/etc/kubernetes/ssl/apiserver.crt",
              "kubeadm",
              "replaced, with its key, only if it lacks a name or an address",
              0));
    }

    @Override
    public Handling handling() {
      return new Handling(
          "apiserver",
          ALONE_WITHOUT_JOINS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          UPDATES_HOST,
          List.of(new RedirectsApiServer(Optional.of(nodeName))));
    }

    @Override
    public String inWords() {
      return headline() + ": " + String.join("; ", details());
    }

    @Override
    public String headline() {
      return "update the API server";
    }

    @Override
    public List<String> details() {
      return List.of("--etcd-servers: " + String.join(", ", etcdServers));
    }
  }

  /// Marks nodes whose files can't follow now, so that the next run looks at them, or takes the
  /// mark away.
  record MarkOutdated(List<String> nodes, boolean outdated) implements ControlPlaneAction {
    public MarkOutdated {
      nodes = List.copyOf(nodes);
    }

    @Override
    public Handling handling() {
      return new Handling(
          outdated ? "mark" : "unmark",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          UPDATES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return (outdated ? "mark " : "no longer mark ")
          + Many.names(nodes)
          + " as outdated (label kubegraft.io/outdated)";
    }
  }

  /// Gives a node's local nginx-proxy the API servers, and checks it through 127.0.0.1.
  ///
  /// @param servers host:port, sorted
  record UpdateProxy(List<String> servers) implements ControlPlaneAction {
    public UpdateProxy {
      servers = List.copyOf(servers);
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(
          new PlannedFile("/etc/nginx/nginx.conf", "kubegraft", "the list of API servers", 0));
    }

    @Override
    public Handling handling() {
      return new Handling("proxy", PROXIES, IF_IT_DISRUPTS, WITH_WATCH, UPDATES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "point nginx-proxy to " + String.join(", ", servers);
    }
  }

  /// Leads a host's haproxy to the API servers.
  ///
  /// @param servers host:port by name
  /// @param former those that it may lead to until now, in the same way
  record HaproxyServers(Map<String, String> servers, Map<String, String> former)
      implements ControlPlaneAction {
    public HaproxyServers {
      servers = Map.copyOf(servers);
      former = Map.copyOf(former);
    }

    public HaproxyServers(Map<String, String> servers) {
      this(servers, Map.of());
    }

    /// All by which its configuration shows what of it is for the API.
    public Map<String, String> known() {
      Map<String, String> all = new HashMap<>(former);
      all.putAll(servers);
      return all;
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(
          new PlannedFile("/etc/haproxy/haproxy.cfg", "kubegraft", "the list of API servers", 0));
    }

    @Override
    public Handling handling() {
      return new Handling("haproxy", PROXIES, IF_IT_DISRUPTS, WITH_WATCH, UPDATES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "point haproxy to "
          + servers.values().stream().sorted().collect(Collectors.joining(", "));
    }
  }

  /// Tells a host's keepalived of its peers, where it has a list of them.
  ///
  /// @param addresses of the instance that is meant
  /// @param peers addresses that the list must have, its own left out
  /// @param gone addresses that it must not have
  record KeepalivedPeers(List<String> addresses, List<String> peers, List<String> gone)
      implements ControlPlaneAction {
    public KeepalivedPeers {
      addresses = List.copyOf(addresses);
      peers = List.copyOf(peers);
      gone = List.copyOf(gone);
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(
          new PlannedFile("/etc/keepalived/keepalived.conf", "kubegraft", "unicast_peer", 0));
    }

    @Override
    public Handling handling() {
      return new Handling(
          "keepalived", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITH_WATCH, UPDATES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "set keepalived's peers to " + String.join(", ", peers);
    }
  }

  /// Has a new control plane do for the API's one address what its donor does.
  ///
  /// @param parts what the donor has of haproxy, keepalived and kube-vip
  /// @param addresses that move from host to host
  /// @param servers host:port by name
  /// @param peers of its keepalived, where it has a list of them
  /// @param holders inventory names of the control planes that may have the address now
  record ShareAddress(
      String donor,
      Identity from,
      Identity to,
      List<String> parts,
      List<String> addresses,
      Map<String, String> servers,
      List<String> peers,
      List<String> holders)
      implements ControlPlaneAction {
    public ShareAddress {
      parts = List.copyOf(parts);
      addresses = List.copyOf(addresses);
      servers = Map.copyOf(servers);
      peers = List.copyOf(peers);
      holders = List.copyOf(holders);
    }

    @Override
    public List<PlannedFile> writes() {
      return parts.stream()
          .map(part ->
              new PlannedFile(
                  switch (part) {
                    case "haproxy" -> "/etc/haproxy/haproxy.cfg";
                    case "keepalived" -> "/etc/keepalived/keepalived.conf";
                    default -> "/etc/kubernetes/manifests/" + part + ".yaml";
                  },
                  donor,
                  "name and addresses rewritten",
                  0))
          .toList();
    }

    @Override
    public Handling handling() {
      return new Handling(
          "share-address",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "set up "
          + String.join(" and ", parts)
          + " as on "
          + donor
          + (addresses.isEmpty() ? "" : ", for " + String.join(", ", addresses));
    }

    @Override
    public List<String> others() {
      return holders;
    }
  }
}
