package io.kubegraft.plan.step;

import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.layout.LayoutFile;
import io.kubegraft.plan.step.Effect.ChangesManifests;
import io.kubegraft.plan.step.Effect.CreatesCluster;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// Steps that set up a new cluster, or a node that can't copy its binaries from another.
public sealed interface CreateAction extends Action {
  /// They disrupt nothing, so only their prerequisites hold them back.
  private static Handling open(String kind, List<Effect> effects) {
    return new Handling(
        kind,
        Handling.Lane.OPEN,
        Handling.Guarded.IF_IT_DISRUPTS,
        Handling.Watched.WITHOUT_WATCH,
        Handling.Purpose.CHANGES_HOST,
        effects);
  }

  /// Fails unless the host is as it was when the plan was made.
  ///
  /// @param oldServers host:port of a rebuilt cluster's servers, none of which may respond
  record Claim(String identity, CreationState seen, List<String> oldServers)
      implements CreateAction {
    @Override
    public Handling handling() {
      return open("claim", List.of());
    }

    @Override
    public String inWords() {
      return "mark the host as part of this cluster";
    }
  }

  record Upload(UpgradeAction.SendRelease release) implements CreateAction {
    @Override
    public Handling handling() {
      return open("upload", List.of());
    }

    @Override
    public String inWords() {
      return headline() + ": " + String.join(", ", details());
    }

    @Override
    public String headline() {
      return "upload %s from %s"
          .formatted(
              Sizes.inWords(release.files().stream().mapToLong(ReleasedFile::bytes).sum()),
              release.folder());
    }

    @Override
    public List<String> details() {
      return release.files().stream().map(file -> file.image().orElse(file.name())).toList();
    }

    @Override
    public List<PlannedFile> writes() {
      return release.writes();
    }
  }

  /// @param files in the host's directory of that release
  record Install(String version, List<String> files) implements CreateAction {
    @Override
    public Handling handling() {
      return open("install", List.of());
    }

    @Override
    public String inWords() {
      return "install " + String.join(", ", files).replace(".tar.gz", "");
    }
  }

  record WriteFiles(String title, List<LayoutFile> files) implements CreateAction {
    @Override
    public Handling handling() {
      return open("configure", List.of());
    }

    @Override
    public String inWords() {
      return "write the configuration of " + title;
    }

    @Override
    public List<PlannedFile> writes() {
      return files.stream().map(file -> PlannedFile.made(file.path(), "kubegraft")).toList();
    }
  }

  /// @param backup the ID in its manifest
  /// @param paths each file's path on the host `source` of the backup, by its new path
  record RestoreFiles(String file, String backup, String source, SortedMap<String, String> paths)
      implements CreateAction {
    @Override
    public Handling handling() {
      return open("restore-files", List.of());
    }

    @Override
    public String inWords() {
      return "restore %d keys, certificates and policies of %s from the backup"
          .formatted(paths.size(), source);
    }

    @Override
    public List<PlannedFile> writes() {
      return paths.keySet().stream().map(path -> PlannedFile.made(path, "the backup")).toList();
    }
  }

  record EtcdCa() implements CreateAction {
    @Override
    public Handling handling() {
      return open("etcd-ca", List.of());
    }

    @Override
    public String inWords() {
      return "generate the etcd CA, unless it exists";
    }
  }

  /// @param server host:port of the host's own API server
  /// @param encryption secrets_encryption.yaml up to its key; empty for none
  record ClusterKeys(String server, String encryption) implements CreateAction {
    @Override
    public Handling handling() {
      return open("cluster-keys", List.of());
    }

    @Override
    public String inWords() {
      return "generate the CAs, keys, certificates and kubeconfigs that do not exist yet";
    }
  }

  /// Does nothing if the member has data.
  record RestoreMember(String token, long bump) implements CreateAction {
    @Override
    public Handling handling() {
      return open("etcd-restore", List.of());
    }

    @Override
    public String inWords() {
      return "restore the member's data from the snapshot, with its revision bumped by " + bump;
    }
  }

  record StartMember(String name) implements CreateAction {
    @Override
    public Handling handling() {
      return open("etcd-bootstrap", List.of());
    }

    @Override
    public String inWords() {
      return "start etcd as member " + name;
    }
  }

  /// @param endpoint host:port for new nodes
  /// @param disablesWebhooks whether the API server calls no admission webhook until
  ///   [EnableWebhooks]
  record Init(
      String nodeName, Map<String, String> labels, String endpoint, boolean disablesWebhooks)
      implements CreateAction {
    /// One surviving worker whose pods do not stop must not keep the API down.
    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    @Override
    public Handling handling() {
      return open("init", List.of());
    }

    @Override
    public String inWords() {
      return "kubeadm init, with the control plane endpoint "
          + endpoint
          + (disablesWebhooks ? " and admission webhooks disabled" : "");
    }
  }

  record EnableWebhooks() implements CreateAction {
    @Override
    public Handling handling() {
      return open("enable-webhooks", List.of(new ChangesManifests(List.of("kube-apiserver"))));
    }

    @Override
    public String inWords() {
      return "restart the API server with admission webhooks enabled";
    }
  }

  /// @param address that /etc/hosts gets for the endpoint's name, if that does not resolve
  record AwaitEndpoint(String endpoint, Optional<String> address) implements CreateAction {
    @Override
    public Handling handling() {
      return open("load-balancer", List.of());
    }

    @Override
    public String inWords() {
      return "wait until the API responds at " + endpoint;
    }
  }

  record KubeProxy(String endpoint) implements CreateAction {
    @Override
    public Handling handling() {
      return open("kube-proxy-install", List.of());
    }

    @Override
    public String inWords() {
      return "install kube-proxy, which reaches the API at " + endpoint;
    }
  }

  record Manifest(String title, String text) implements CreateAction {
    @Override
    public Handling handling() {
      return open("manifest", List.of());
    }

    @Override
    public String inWords() {
      return "install " + title;
    }
  }

  /// @param archive its path on the host
  /// @param values as JSON
  record Chart(String title, String release, String namespace, String archive, String values)
      implements CreateAction {
    @Override
    public Handling handling() {
      return open("chart", List.of());
    }

    @Override
    public String inWords() {
      return "install %s as the Helm release %s/%s".formatted(title, namespace, release);
    }
  }

  /// Updates the objects of a backup that describe its lost machines.
  ///
  /// @param kept the nodes that run
  /// @param reinstalled nodes of the backup whose hosts are blank now
  record Adopt(List<String> kept, List<String> reinstalled, String endpoint)
      implements CreateAction {
    @Override
    public Handling handling() {
      return open("adopt", List.of());
    }

    @Override
    public String inWords() {
      return "read all Secrets; delete the Nodes and pods of the lost control planes"
          + (reinstalled.isEmpty() ? "" : ", and of " + Many.names(reinstalled));
    }
  }

  /// Its pod stays: a webhook behind the pod network could not admit another.
  ///
  /// @param through the control plane that is asked
  record RestartNetwork(String nodeName, String through) implements CreateAction {
    @Override
    public Handling handling() {
      return open("network-restart", List.of());
    }

    @Override
    public String inWords() {
      return "restart the containers of the pod network's agent";
    }
  }

  record AwaitNode(String nodeName) implements CreateAction {
    @Override
    public Handling handling() {
      return open("node-ready", List.of());
    }

    @Override
    public String inWords() {
      return "wait until the node is Ready and runs kube-proxy and the pod network";
    }
  }

  /// Waits for a Deployment in kube-system.
  record Deployment(String name, int replicas) implements CreateAction {
    @Override
    public Handling handling() {
      return open("deployment", List.of());
    }

    @Override
    public String inWords() {
      return "run %s with %d ready %s".formatted(name, replicas, replicas == 1 ? "pod" : "pods");
    }
  }

  /// No fault is excused as the cluster's own, as it is for a node that joins.
  ///
  /// @param peer a node whose pod it must reach, too
  record SmokeTest(String nodeName, Optional<NodeTrial.Sibling> peer) implements CreateAction {
    @Override
    public Handling handling() {
      return open("smoke-test", List.of());
    }

    @Override
    public String inWords() {
      return "smoke-test cluster DNS, Services and the API with a pod"
          + peer.map(it -> ", and one on " + it.host()).orElse("");
    }
  }

  /// The last step before the other hosts join.
  ///
  /// @param summary what the whole command does
  record HandOver(String summary) implements CreateAction {
    @Override
    public Handling handling() {
      return open("bootstrapped", List.of(new CreatesCluster()));
    }

    @Override
    public Optional<String> planSummary(Extent extent) {
      return Optional.of(summary);
    }

    @Override
    public String inWords() {
      return "record that the first control plane is up";
    }
  }

  record Complete() implements CreateAction {
    @Override
    public Handling handling() {
      return open("created", List.of());
    }

    @Override
    public String inWords() {
      return "record that the cluster is complete";
    }
  }
}
