package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.BY_THE_COORDINATOR;
import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.COPIES;
import static io.kubegraft.plan.step.Handling.Lane.JOINS;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Purpose.UPDATES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITHOUT_WATCH;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.plan.host.Expectations;
import io.kubegraft.plan.host.Mend;
import io.kubegraft.plan.step.Effect.AdmitsNode;
import io.kubegraft.plan.step.Effect.ChangesNothing;
import io.kubegraft.plan.step.Effect.JoinsWorker;
import io.kubegraft.plan.step.Effect.PreparesHost;
import io.kubegraft.plan.step.Effect.RunsSmokeTest;
import io.kubegraft.plan.step.Effect.Verifies;
import io.kubegraft.problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a step does. How it is done is `graft`'s business, one class for each of these.
public sealed interface Action
    permits Action.Prepare,
        Action.InstallPackages,
        Action.OptionalPackages,
        Action.CopyNodeFiles,
        Action.CopyPrograms,
        Action.StartRuntime,
        Action.LoadImages,
        Action.Join,
        Action.FollowSiblings,
        Action.Finish,
        Action.VerifyNode,
        Action.RequestServing,
        Action.EnableService,
        Action.OwnName,
        Action.AddLocalProxy,
        Action.Recheck,
        Action.CheckCluster,
        BackupAction,
        RebootAction,
        StoreAction,
        Reconfigure,
        StageAction,
        CertificateAction,
        ControlPlaneAction,
        CreateAction,
        EtcdAction,
        RecoveryAction,
        RemovalAction,
        TrustAction,
        TurnAction,
        UpgradeAction {
  Handling handling();

  default String kind() {
    return handling().kind();
  }

  /// What it does, whole, in one line.
  String inWords();

  /// Whether, if it fails in this way, only its own host is set aside: those that wait for their
  /// turn after it go on.
  default boolean setsAside(Code failure) {
    return false;
  }

  /// Whether it waits for other hosts only because not all may be away at once: then it goes on
  /// after one that was set aside.
  ///
  /// @param ofSameHost whether that is its own host
  default boolean takesTurn(boolean ofSameHost) {
    return false;
  }

  default boolean has(Class<? extends Effect> effect) {
    return effect(effect).isPresent();
  }

  default <E extends Effect> Optional<E> effect(Class<E> type) {
    for (Effect effect : handling().effects()) {
      if (type.isInstance(effect)) {
        return Optional.of(type.cast(effect));
      }
    }
    return Optional.empty();
  }

  /// The Kubernetes version that the step upgrades to, for the plan's summary.
  default Optional<String> targetVersion() {
    return Optional.empty();
  }

  /// The summary of a plan that has this step, where counting hosts would not describe it.
  default Optional<String> planSummary(Extent extent) {
    return Optional.empty();
  }

  /// How far a plan reaches, in words such as `3 hosts`.
  ///
  /// @param host of the step
  /// @param hostsOfKind those that have a step of the same kind
  record Extent(String host, String changedHosts, String hostsOfKind) {}

  /// What it does, without what {@link #details} lists.
  default String headline() {
    return inWords();
  }

  /// What the plan lists below the headline; empty where the headline says it all.
  default List<String> details() {
    return List.of();
  }

  /// Inventory names of the hosts that are opened for it, beside its own.
  default List<String> others() {
    return List.of();
  }

  /// Files that its host gets.
  default List<PlannedFile> writes() {
    return List.of();
  }

  /// Looks at the host afresh, stops if it is unfit, and mends what can be mended.
  record Prepare(Expectations expectations, List<Mend> mends) implements Action {
    public Prepare {
      mends = List.copyOf(mends);
    }

    @Override
    public List<PlannedFile> writes() {
      return mends.stream()
          .flatMap(mend -> mend.written().stream())
          .distinct()
          .map(path -> new PlannedFile(path, "kubegraft", "lines added or changed", 0))
          .toList();
    }

    @Override
    public Handling handling() {
      return new Handling(
          "prepare",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new PreparesHost()));
    }

    @Override
    public String inWords() {
      return mends.isEmpty()
          ? "check the host (nothing to fix)"
          : "check the host; "
              + mends.stream().map(Mend::inWords).collect(Collectors.joining("; "));
    }

    @Override
    public String headline() {
      return mends.isEmpty() ? inWords() : "check and fix the host";
    }

    @Override
    public List<String> details() {
      return mends.stream().map(Mend::inWords).toList();
    }
  }

  /// Installs what the donor's package manager installed there, at the same versions.
  ///
  /// @param packages versions by name; empty where the one of the host's own system will do
  /// @param held those of them that stay at their version from then on
  record InstallPackages(Map<String, String> packages, List<String> held) implements Action {
    public InstallPackages(Map<String, String> packages) {
      this(packages, List.of());
    }

    public InstallPackages {
      held = List.copyOf(held);
      packages = Map.copyOf(packages);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "packages", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "install "
          + packages.entrySet().stream()
              .map(entry -> (entry.getKey() + " " + entry.getValue()).strip())
              .sorted()
              .collect(Collectors.joining(", "))
          + (held.isEmpty() ? "" : "; hold " + String.join(", ", held));
    }
  }

  /// Installs Kubespray's packages, which a node can run without.
  record OptionalPackages(Mend.TryPackages packages) implements Action {
    @Override
    public Handling handling() {
      return new Handling(
          "optional-packages",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return packages.inWords();
    }
  }

  /// Brings the donor's node files, its identity rewritten to the newcomer's.
  ///
  /// @param donor inventory name
  /// @param labels what the node will register with; likewise the taints
  /// @param files all of them, what is already there among them
  /// @param hostsLines lines for its /etc/hosts, `address name…`
  /// @param firstWorker whether the donor is a control plane and the newcomer a worker
  /// @param made what of the files the donor hasn't
  /// @param installed paths of what the donor has and other steps bring
  /// @param extras paths of `kubegraft_extra_files`
  record CopyNodeFiles(
      String donor,
      Identity from,
      Identity to,
      Map<String, String> labels,
      List<String> taints,
      List<PlannedFile> files,
      List<String> hostsLines,
      boolean firstWorker,
      List<MadeFile> made,
      List<String> installed,
      List<String> extras)
      implements Action {
    public CopyNodeFiles(
        String donor,
        Identity from,
        Identity to,
        Map<String, String> labels,
        List<String> taints,
        List<PlannedFile> files,
        List<String> hostsLines) {
      this(
          donor,
          from,
          to,
          labels,
          taints,
          files,
          hostsLines,
          false,
          List.of(),
          List.of(),
          List.of());
    }

    public CopyNodeFiles {
      made = List.copyOf(made);
      installed = List.copyOf(installed);
      extras = List.copyOf(extras);
      files = List.copyOf(files);
      hostsLines = List.copyOf(hostsLines);
      labels = Map.copyOf(labels);
      taints = List.copyOf(taints);
    }

    @Override
    public Handling handling() {
      return new Handling("files", COPIES, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "copy "
          + files.size()
          + (files.size() == 1 ? " node file (" : " node files (")
          + Sizes.inWords(files.stream().mapToLong(PlannedFile::bytes).sum())
          + ") from "
          + donor
          + ", name and addresses rewritten"
          + (extras.isEmpty() ? "" : "; among them " + String.join(", ", extras))
          + (hostsLines.isEmpty() ? "" : "; add to /etc/hosts: " + String.join("; ", hostsLines));
    }

    @Override
    public List<PlannedFile> writes() {
      List<PlannedFile> all = new ArrayList<>(files);
      if (!hostsLines.isEmpty()) {
        all.add(new PlannedFile("/etc/hosts", donor, "lines added to the host's own file", 0));
      }
      return all;
    }

    @Override
    public List<String> others() {
      return List.of(donor);
    }
  }

  /// Brings programs of a donor as they are.
  ///
  /// @param address by which other hosts reach this one
  record CopyPrograms(String donor, String address, List<PlannedFile> files) implements Action {
    public CopyPrograms {
      files = List.copyOf(files);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "node-programs", COPIES, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return files.stream()
          .map(file -> file.path().startsWith("/opt/cni/") ? "CNI plugins" : file.name())
          .distinct()
          .collect(Collectors.joining(", ", "copy ", " from " + donor));
    }

    @Override
    public List<PlannedFile> writes() {
      return files;
    }

    @Override
    public List<String> others() {
      return List.of(donor);
    }
  }

  /// Enables and starts the container runtime.
  record StartRuntime(String unit) implements Action {
    @Override
    public Handling handling() {
      return new Handling(
          "runtime", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "start " + unit;
    }
  }

  /// Brings images, as far as they are not there already: from the donor, else the host's own
  /// runtime pulls them.
  ///
  /// @param platform as the runtime calls the host's, such as `linux/amd64`
  /// @param needed without these nothing starts there: the pause image and its static pods'
  /// @param useful what its DaemonSets run
  /// @param notLent of all that it runs, what the donor hasn't whole: of these the needed ones are
  ///   pulled, the rest is left to the kubelet
  record LoadImages(
      String donor, String platform, List<String> needed, List<String> useful, List<String> notLent)
      implements Action {
    public LoadImages {
      needed = List.copyOf(needed);
      useful = List.copyOf(useful);
      notLent = List.copyOf(notLent);
    }

    /// All that this brings, what is needed first.
    public List<String> images() {
      return Stream.concat(needed.stream(), useful.stream()).toList();
    }

    @Override
    public Handling handling() {
      return new Handling("images", COPIES, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of())
          .usually(20);
    }

    @Override
    public String inWords() {
      return summary() + ": " + String.join(", ", details());
    }

    @Override
    public String headline() {
      return details().size() > 1 ? summary() : inWords();
    }

    private String summary() {
      int count = images().size();
      return "copy " + count + (count == 1 ? " image" : " images") + " from " + donor;
    }

    @Override
    public List<String> details() {
      String why = " (missing or incomplete on " + donor + ": pulled ";
      return Stream.concat(
              images().stream()
                  .map(image ->
                      notLent.contains(image) ? image + why + "from its registry)" : image),
              notLent.stream()
                  .filter(image -> !needed.contains(image))
                  .map(image -> image + why + "by the kubelet)"))
          .toList();
    }

    @Override
    public List<String> others() {
      return List.of(donor);
    }
  }

  /// `kubeadm join` with a bootstrap token of its own, deleted afterwards.
  ///
  /// @param coordinator inventory name of the control plane that mints the token
  /// @param endpoint host:port of the API for discovery
  /// @param ignored kubeadm preflight checks that are left out
  record Join(
      String coordinator,
      String donor,
      String nodeName,
      String endpoint,
      String caPin,
      List<String> ignored,
      Map<String, String> labels,
      List<String> taints)
      implements Action {
    public Join {
      ignored = List.copyOf(ignored);
      labels = Map.copyOf(labels);
      taints = List.copyOf(taints);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "join",
          JOINS,
          BY_THE_COORDINATOR,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new JoinsWorker()));
    }

    @Override
    public String inWords() {
      StringBuilder words = new StringBuilder("kubeadm join through " + endpoint);
      if (!labels.isEmpty()) {
        words.append(", labels ");
        words.append(
            labels.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .sorted()
                .collect(Collectors.joining(",")));
      }
      if (!taints.isEmpty()) {
        words.append(", taints ").append(String.join(",", taints));
      }
      return words.toString();
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(
          new PlannedFile(
              "/etc/kubernetes/kubeadm-client.conf",
              "kubegraft",
              "like " + donor + "'s, no token",
              0),
          PlannedFile.made("/etc/kubernetes/kubelet.conf", "kubeadm join"),
          PlannedFile.made("/etc/kubernetes/ssl/ca.crt", "kubeadm join"),
          PlannedFile.made("/var/lib/kubelet/pki/kubelet-client-current.pem", "the kubelet"),
          PlannedFile.made("/var/lib/kubelet/config.yaml", "kubeadm join"),
          PlannedFile.made("/var/lib/kubelet/kubeadm-flags.env", "kubeadm join"),
          PlannedFile.made("/var/lib/kubelet/instance-config.yaml", "kubeadm join, from 1.34 on"));
    }

    @Override
    public List<String> others() {
      return List.of(donor);
    }
  }

  /// Points kubelet.conf to where the siblings' point.
  record FollowSiblings(String server, Map<String, String> labels, List<String> taints)
      implements Action {
    public FollowSiblings {
      labels = Map.copyOf(labels);
      taints = List.copyOf(taints);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "kubelet", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "point kubelet to " + server;
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(
          new PlannedFile("/etc/kubernetes/kubelet.conf", "kubegraft", "server: " + server, 0),
          new PlannedFile(
              "/etc/kubernetes/kubelet.env",
              "kubegraft",
              "without the taint of an unfinished join",
              0));
    }
  }

  /// What Kubespray does to a host last, because it takes a cluster that works: its resolver, and
  /// root's kubeconfig. Each only where the donor has it.
  ///
  /// @param resolver whether /etc/resolv.conf gets the donor's block
  /// @param kubeconfig whether /root/.kube/config becomes a copy of the host's own admin.conf
  /// @param dnsClients those that get the donor's settings
  /// @param lookUp a name that the host must resolve afterwards, if the donor does
  /// @param trial is made here already if the cluster's DNS does not answer
  record Finish(
      String donor,
      String nodeName,
      boolean resolver,
      boolean kubeconfig,
      List<DnsClient> dnsClients,
      Optional<String> lookUp,
      NodeTrial trial)
      implements Action {
    public Finish {
      dnsClients = List.copyOf(dnsClients);
    }

    public Finish(String donor, String nodeName, boolean resolver, boolean kubeconfig) {
      this(donor, nodeName, resolver, kubeconfig, List.of(), Optional.empty(), NodeTrial.SKIPPED);
    }

    @Override
    public List<PlannedFile> writes() {
      List<PlannedFile> files = new ArrayList<>();
      if (resolver) {
        files.add(
            new PlannedFile("/etc/resolv.conf", donor, "Kubespray's block; old file kept", 0));
      }
      for (DnsClient client : dnsClients) {
        String how = client == DnsClient.DHCLIENT ? "Kubespray's block, and its hook" : "";
        files.add(new PlannedFile(client.file(), donor, how, 0));
      }
      if (kubeconfig) {
        files.add(PlannedFile.made("/root/.kube/config", "its own /etc/kubernetes/admin.conf"));
      }
      return files;
    }

    @Override
    public Handling handling() {
      return new Handling(
          "finish", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "write "
          + Stream.of(
                  resolver ? "/etc/resolv.conf (cluster DNS first)" : "",
                  dnsClients.stream().map(DnsClient::file).collect(Collectors.joining(" and ")),
                  kubeconfig ? "/root/.kube/config" : "")
              .filter(what -> !what.isEmpty())
              .collect(Collectors.joining(" and "))
          + ", as on "
          + donor
          + lookUp.map(name -> "; look up " + name).orElse("");
    }

    @Override
    public List<String> others() {
      return List.of(donor);
    }
  }

  /// Waits until the node is Ready and every DaemonSet's pod on it runs, and looks at labels and
  /// taints.
  ///
  /// @param broken DaemonSets whose pod is ready on no node: the newcomer is not held to them
  /// @param accepted DaemonSets whose pods it may go without, as the operator said
  /// @param donorTaints may stay on the node, too; any other that keeps pods away must go
  record VerifyNode(
      String nodeName,
      Map<String, String> labels,
      List<String> taints,
      List<String> daemonSets,
      List<String> broken,
      List<String> accepted,
      List<String> donorTaints,
      NodeTrial trial)
      implements Action {
    public VerifyNode {
      donorTaints = List.copyOf(donorTaints);
      accepted = List.copyOf(accepted);
      broken = List.copyOf(broken);
      labels = Map.copyOf(labels);
      taints = List.copyOf(taints);
      daemonSets = List.copyOf(daemonSets);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "verify",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          trial.wanted()
              ? List.of(new AdmitsNode(), new RunsSmokeTest(nodeName))
              : List.of(new AdmitsNode()));
    }

    @Override
    public String inWords() {
      return "wait until the node is Ready"
          + (daemonSets.isEmpty()
              ? ""
              : " and the pods of " + String.join(", ", daemonSets) + " run on it")
          + sparing()
          + trial.inWords();
    }

    /// What it is not held to, and why, as the end of a sentence.
    public String sparing() {
      return (broken.isEmpty()
              ? ""
              : "; not waiting for " + String.join(", ", broken) + " (ready on no node)")
          + (accepted.isEmpty()
              ? ""
              : "; not waiting for " + String.join(", ", accepted) + " (--accept-daemonset)");
    }

    /// Whether its pod need not be ready there.
    public boolean spares(String daemonSet) {
      return broken.contains(daemonSet) || accepted.contains(daemonSet);
    }
  }

  /// Lets names of the API lead to the host itself, in /etc/hosts: its own API server answers
  /// there, or its local proxy.
  ///
  /// @param port at which it must answer before
  record OwnName(List<String> names, String port) implements Action {
    public OwnName {
      names = List.copyOf(names);
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(new PlannedFile("/etc/hosts", "kubegraft", "127.0.0.1 " + inLine(), 0));
    }

    private String inLine() {
      return String.join(" ", names);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "own-name", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITHOUT_WATCH, UPDATES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "make " + inLine() + " resolve to the host itself, in /etc/hosts";
    }
  }

  /// Gives a node an nginx of its own that leads to all API servers.
  ///
  /// @param servers host:port, sorted
  /// @param port at which it listens on 127.0.0.1
  /// @param image that it runs
  record AddLocalProxy(List<String> servers, String port, String image) implements Action {
    public AddLocalProxy {
      servers = List.copyOf(servers);
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(
          PlannedFile.made("/etc/nginx/nginx.conf", "kubegraft"),
          PlannedFile.made("/etc/kubernetes/manifests/nginx-proxy.yml", "kubegraft"));
    }

    @Override
    public Handling handling() {
      return new Handling(
          "local-proxy",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          UPDATES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "start an nginx at 127.0.0.1:"
          + port
          + " that proxies to "
          + String.join(", ", servers);
    }
  }

  /// Starts a service of a node that is in service, and has it start at boot.
  ///
  /// @param running whether it runs already
  record EnableService(String unit, boolean running) implements Action {
    @Override
    public Handling handling() {
      return new Handling(
          "service", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS, WITHOUT_WATCH, UPDATES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return running ? "have " + unit + " start at boot" : "start " + unit + ", now and at boot";
    }
  }

  /// Sees to the certificate that its kubelet asks the cluster for, to serve with.
  ///
  /// @param names of the host and its node; likewise the addresses: all that it may name
  /// @param approve whether a request that is in order is approved, as the operator asked
  record RequestServing(
      String nodeName, List<String> names, List<String> addresses, boolean approve)
      implements Action {
    public RequestServing {
      names = List.copyOf(names);
      addresses = List.copyOf(addresses);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "serving-certificate",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          UPDATES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return approve
          ? "approve the kubelet's serving certificate request, if it names only this host"
          : "find the kubelet's serving certificate request, and show how to approve it";
    }
  }

  /// The last step of a disruptive run.
  ///
  /// @param invalidatesTokens whether the run does so on purpose
  record CheckCluster(boolean invalidatesTokens) implements Action {
    @Override
    public Handling handling() {
      return new Handling(
              "check-cluster",
              Handling.Lane.OPEN,
              IF_IT_DISRUPTS,
              WITHOUT_WATCH,
              UPDATES_HOST,
              List.of(new Verifies(), new ChangesNothing()))
          .usually(2);
    }

    @Override
    public String inWords() {
      return "check that whatever worked in the cluster before still works"
          + (invalidatesTokens ? ", except tokens that the dropped key has signed" : "");
    }
  }

  /// The last step of a host on which something was restarted.
  record Recheck() implements Action {
    @Override
    public Handling handling() {
      return new Handling(
              "recheck",
              Handling.Lane.OPEN,
              IF_IT_DISRUPTS,
              WITHOUT_WATCH,
              CHANGES_HOST,
              List.of(new Verifies(), new ChangesNothing()))
          .usually(0);
    }

    @Override
    public String inWords() {
      return "check that its components, its DaemonSets' pods and cluster DNS are still up";
    }
  }
}
