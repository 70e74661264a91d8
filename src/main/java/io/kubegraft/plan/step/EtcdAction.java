package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.ETCD_COPIES;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Purpose.UPDATES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.plan.step.Effect.AddsLearner;
import io.kubegraft.plan.step.Effect.AffectsAllNodes;
import io.kubegraft.plan.step.Effect.PromotesLearner;
import io.kubegraft.plan.step.Effect.TakesSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Steps that make a host an etcd member.
public sealed interface EtcdAction extends Action {
  /// Takes a snapshot on a member's host and checks it, before anything changes. It stays there.
  ///
  /// @param member name of the member that is asked
  /// @param clientUrl where it is asked
  /// @param folder where snapshots of ours lie on that host
  /// @param keep how many of ours are kept there, this one included
  /// @param upgrade the version to which one goes, if it is of an upgrade: its first snapshot is
  ///   kept apart from the others
  record Snapshot(
      String member, String clientUrl, String folder, int keep, Optional<String> upgrade)
      implements EtcdAction {
    @Override
    public List<PlannedFile> writes() {
      return List.of(PlannedFile.made(folder + "/", "etcdctl, a snapshot of " + member));
    }

    @Override
    public Handling handling() {
      return new Handling(
              "snapshot",
              ALONE_IF_IT_DISRUPTS,
              IF_IT_DISRUPTS,
              WITH_WATCH,
              UPDATES_HOST,
              List.of(new TakesSnapshot()))
          .usually(1);
    }

    @Override
    public String inWords() {
      return "take an etcd snapshot from %s into %s, and check its hash and revision"
          .formatted(member, folder);
    }
  }

  /// Makes key pairs for this host alone, signed by the cluster's etcd CA; no other certificate
  /// changes.
  ///
  /// @param signer inventory name of the host on which the CA's key lies
  /// @param folder where certificates lie, such as `/etc/ssl/etcd/ssl`
  /// @param pairs names without ending: `node-k8s-node2` stands for `node-k8s-node2.pem` and
  ///   `node-k8s-node2-key.pem`
  /// @param withCaKey whether the host gets the CA's key, as Kubespray gives it to etcd members
  /// @param links names that must lead to one of the pairs: link to target, names as in `pairs`
  record Certificates(
      String signer,
      String folder,
      List<String> pairs,
      List<String> dnsNames,
      List<String> addresses,
      boolean withCaKey,
      java.util.Map<String, String> links)
      implements EtcdAction {
    public Certificates {
      pairs = List.copyOf(pairs);
      dnsNames = List.copyOf(dnsNames);
      addresses = List.copyOf(addresses);
      links = java.util.Map.copyOf(links);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "etcd-certificates",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of());
    }

    @Override
    public List<PlannedFile> writes() {
      List<PlannedFile> files = new ArrayList<>();
      files.add(new PlannedFile(folder + "/ca.pem", signer, "", 0));
      if (withCaKey) {
        files.add(new PlannedFile(folder + "/ca-key.pem", signer, "", 0));
      }
      for (String pair : pairs) {
        for (String end : List.of(".pem", "-key.pem")) {
          files.add(
              new PlannedFile(
                  folder + "/" + pair + end,
                  signer,
                  "issued for this host, signed by the etcd CA",
                  0));
        }
      }
      links.forEach((link, target) ->
          files.add(new PlannedFile(folder + "/" + link, "kubegraft", "a link to " + target, 0)));
      return files;
    }

    @Override
    public String inWords() {
      return "issue etcd certificates " + String.join(", ", pairs) + ", signed on " + signer;
    }

    @Override
    public List<String> others() {
      return List.of(signer);
    }
  }

  /// Brings etcd's programs, its unit and its environment from a member's host; starts nothing.
  ///
  /// @param name the member's name, `ETCD_NAME`
  /// @param files all of them, what is already there among them
  record CopyEtcd(
      String donor,
      Identity from,
      Identity to,
      String name,
      String peerUrl,
      String clientUrl,
      List<PlannedFile> files)
      implements EtcdAction {
    public CopyEtcd {
      files = List.copyOf(files);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "etcd-files", ETCD_COPIES, IF_IT_DISRUPTS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public List<PlannedFile> writes() {
      return files;
    }

    @Override
    public String inWords() {
      return "copy etcd ("
          + files.size()
          + (files.size() == 1 ? " file, " : " files, ")
          + Sizes.inWords(files.stream().mapToLong(PlannedFile::bytes).sum())
          + ") from "
          + donor
          + ", configured as member "
          + name;
    }

    @Override
    public List<String> others() {
      return List.of(donor);
    }
  }

  /// Tries what would make it a bad member: its disk, its room, and the ports between it and all
  /// who are members or will be. Changes nothing.
  ///
  /// @param adding what it is asked for; here with the hosts of all who are to be members, too
  record Preflight(AddLearner adding) implements EtcdAction {
    @Override
    public Handling handling() {
      return new Handling(
          "etcd-preflight",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "test the disk of "
          + adding.name()
          + ", and the ports between it and all other members, in both directions";
    }

    @Override
    public List<String> others() {
      return adding.others();
    }
  }

  /// Adds the member as a learner, which has no vote, starts it, and waits until it has caught up.
  /// Can't it start, it is taken back. Before it is added its ports are tried from the hosts that
  /// will call on it.
  ///
  /// @param peers hosts of members that vote by then: both of its ports
  /// @param clients other hosts, whose API servers will ask it: the port for clients
  record AddLearner(
      String name, String peerUrl, String clientUrl, List<String> peers, List<String> clients)
      implements EtcdAction {
    public AddLearner {
      peers = List.copyOf(peers);
      clients = List.copyOf(clients);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "learner",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of(new AddsLearner()));
    }

    @Override
    public String inWords() {
      return "add "
          + name
          + " ("
          + peerUrl
          + ") to etcd as a learner, start it, wait until it has caught up";
    }

    @Override
    public List<String> others() {
      return Stream.concat(peers.stream(), clients.stream()).distinct().sorted().toList();
    }
  }

  /// Makes a learner that has caught up a voter, and waits until all members agree.
  record Promote(String name, String peerUrl) implements EtcdAction {
    @Override
    public Handling handling() {
      return new Handling(
          "promote",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of(new PromotesLearner()));
    }

    @Override
    public String inWords() {
      return "promote "
          + name
          + " to a voter; all members must report the same member list, leader and cluster ID";
    }
  }

  /// Removes the member of etcd that a join of kubeadm's added on a host and never finished, and
  /// deletes its data there. Only one that never had a vote.
  record TakeBack(String peerUrl) implements EtcdAction {
    @Override
    public Handling handling() {
      return new Handling(
          "take-back", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "remove the etcd member at " + peerUrl + " again, and delete its data";
    }
  }

  /// Brings `ETCD_INITIAL_CLUSTER` in a member's /etc/etcd.env up to date on disk; nothing is
  /// restarted, and a running member does not read it.
  ///
  /// @param peers `name=peerUrl`, by name
  record PeerList(List<String> peers) implements EtcdAction {
    public PeerList {
      peers = List.copyOf(peers);
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(new PlannedFile("/etc/etcd.env", "kubegraft", "ETCD_INITIAL_CLUSTER", 0));
    }

    @Override
    public Handling handling() {
      return new Handling(
          "etcd-env", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITH_WATCH, UPDATES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "list "
          + peers.size()
          + (peers.size() == 1 ? " member" : " members")
          + " in /etc/etcd.env (on disk only)";
    }
  }

  /// Hard-links a node's etcd client certificate to where its pod network reads it.
  ///
  /// @param pair the certificate's path without `.pem`
  record NetworkCertificate(String pair, List<String> directories) implements EtcdAction {
    public NetworkCertificate {
      directories = List.copyOf(directories);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "network-certificate",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          Handling.Watched.WITHOUT_WATCH,
          CHANGES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "link its etcd client certificate into " + String.join(" and ", directories);
    }

    @Override
    public List<PlannedFile> writes() {
      return directories.stream()
          .flatMap(directory ->
              Stream.of("ca_cert.crt", "cert.crt", "key.pem")
                  .map(name ->
                      new PlannedFile(directory + "/" + name, "kubegraft", "a hard link", 0)))
          .toList();
    }
  }

  /// Sets the etcd members in Calico's files on a node.
  record NetworkFiles(List<String> urls) implements EtcdAction {
    public static final List<String> PATHS =
        List.of(
            "/etc/cni/net.d/calico.conflist.template",
            "/etc/cni/net.d/10-calico.conflist",
            "/usr/local/bin/calicoctl.sh",
            "/opt/bin/calicoctl.sh");

    public NetworkFiles {
      urls = List.copyOf(urls);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "network-files",
          Handling.Lane.PROXIES,
          IF_IT_DISRUPTS,
          Handling.Watched.WITHOUT_WATCH,
          Handling.Purpose.UPDATES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "set the etcd members in Calico's files to " + String.join(", ", urls);
    }

    @Override
    public List<PlannedFile> writes() {
      return PATHS.stream()
          .map(path ->
              new PlannedFile(path, "kubegraft", "the list of etcd members, if the file exists", 0))
          .toList();
    }
  }

  /// Sets the etcd members of a pod network, and restarts its pods.
  ///
  /// @param controller its Deployment
  record NetworkEndpoints(
      String namespace, String daemonSet, String configMap, String controller, List<String> urls)
      implements EtcdAction {
    public NetworkEndpoints {
      urls = List.copyOf(urls);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "network-etcd",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          Handling.Purpose.UPDATES_HOST,
          List.of(new AffectsAllNodes()));
    }

    @Override
    public String inWords() {
      return "set the etcd members in ConfigMap %s to %s; restart %s node by node, and %s"
          .formatted(configMap, String.join(", ", urls), daemonSet, controller);
    }
  }
}
