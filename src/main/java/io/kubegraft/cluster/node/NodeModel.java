package io.kubegraft.cluster.node;

import io.kubegraft.cluster.host.OwnedPackage;
import io.kubegraft.cluster.value.DataFolder;
import io.kubegraft.cluster.value.Linked;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// What makes a donor's host a Kubernetes node: what a newcomer is given.
///
/// @param node its node name
/// @param host its inventory name
/// @param files every file, folder and link that a newcomer gets, in path order
/// @param packages what its package manager gave it of these: name to exact version
/// @param runtimeUnit systemd unit of the container runtime, such as `containerd.service`
/// @param images references of the images it holds
/// @param startImages images that a node needs before it can ask anybody: the pause image and those
///   of its static pods
/// @param kubeletServer `server:` in its kubelet.conf
/// @param joinConfig text of /etc/kubernetes/kubeadm-client.conf without any token, if there is one
/// @param hostsBlock the block that Kubespray keeps in /etc/hosts, without its marks
/// @param binDir where kubeadm and kubelet lie
/// @param settings what its own configuration and programs ask of a host
/// @param kubelet how its kubelet is started
/// @param controlPlane what a worker that is modelled on it must know; empty if it is a worker
/// @param site what it has from its site
public record NodeModel(
    String node,
    String host,
    List<ModelFile> files,
    Map<String, String> packages,
    String runtimeUnit,
    List<String> images,
    List<String> startImages,
    String kubeletServer,
    Optional<String> joinConfig,
    String binDir,
    List<String> hostsBlock,
    Settings settings,
    Kubelet kubelet,
    Optional<OfControlPlane> controlPlane,
    Site site) {
  /// Of a worker that has nothing from its site.
  public NodeModel(
      String node,
      String host,
      List<ModelFile> files,
      Map<String, String> packages,
      String runtimeUnit,
      List<String> images,
      List<String> startImages,
      String kubeletServer,
      Optional<String> joinConfig,
      String binDir,
      List<String> hostsBlock,
      Settings settings,
      Kubelet kubelet) {
    this(
        node,
        host,
        files,
        packages,
        runtimeUnit,
        images,
        startImages,
        kubeletServer,
        joinConfig,
        binDir,
        hostsBlock,
        settings,
        kubelet,
        Optional.empty(),
        Site.NONE);
  }

  public NodeModel {
    files = List.copyOf(files);
    packages = Map.copyOf(packages);
    images = List.copyOf(images);
    startImages = List.copyOf(startImages);
    hostsBlock = List.copyOf(hostsBlock);
  }

  /// The same with other files.
  public NodeModel with(List<ModelFile> others) {
    return with(others, startImages, kubeletServer);
  }

  /// The same with other images to start with, and another server for its kubelet.
  public NodeModel starting(List<String> others, String server) {
    return with(files, others, server);
  }

  /// The same where those of its programs that packages brought are installed, not copied.
  public NodeModel installed() {
    Map<String, String> all = new HashMap<>(packages);
    Set<String> brought = new HashSet<>();
    settings
        .owned()
        .forEach(it -> {
          all.put(it.name(), it.version());
          brought.addAll(it.files());
        });
    return with(
        files.stream().filter(file -> !brought.contains(file.path())).toList(),
        startImages,
        kubeletServer,
        all,
        site);
  }

  /// The same with what it has at these paths of `kubegraft_extra_files`. A file that is among its
  /// node files already stays one of them.
  public NodeModel withExtras(List<String> paths) {
    Map<String, ModelFile> all = new TreeMap<>();
    files.forEach(file -> all.put(file.path(), file));
    Set<String> added = new HashSet<>();
    for (Site.Extra extra : extras(paths).values()) {
      for (ModelFile file : extra.files()) {
        if (all.putIfAbsent(file.path(), file) == null) {
          added.add(file.path());
        }
      }
    }
    return added.isEmpty()
        ? this
        : with(
            List.copyOf(all.values()), startImages, kubeletServer, packages, site.withPaths(added));
  }

  /// What it has at these paths of `kubegraft_extra_files`, in path order.
  public Map<String, Site.Extra> extras(List<String> paths) {
    Map<String, Site.Extra> extras = new TreeMap<>(site.extras());
    extras.keySet().retainAll(paths);
    return extras;
  }

  /// The same at another site.
  public NodeModel at(Site other) {
    return with(files, startImages, kubeletServer, packages, other);
  }

  private NodeModel with(List<ModelFile> itsFiles, List<String> itsStart, String server) {
    return with(itsFiles, itsStart, server, packages, site);
  }

  private NodeModel with(
      List<ModelFile> itsFiles,
      List<String> itsStart,
      String server,
      Map<String, String> itsPackages,
      Site itsSite) {
    return new NodeModel(
        node,
        host,
        itsFiles,
        itsPackages,
        runtimeUnit,
        images,
        itsStart,
        server,
        joinConfig,
        binDir,
        hostsBlock,
        settings,
        kubelet,
        controlPlane,
        itsSite);
  }

  public long bytes() {
    return files.stream().mapToLong(ModelFile::size).sum();
  }

  /// @param images of the static pods that no worker runs
  /// @param asked the API server that kube-proxy asks, the same on every node, such as
  ///   `https://127.0.0.1:6443`; empty where none runs here
  public record OfControlPlane(List<String> images, Optional<String> asked) {
    public OfControlPlane {
      images = List.copyOf(images);
    }
  }

  /// @param swapTaken whether its kubelet runs with swap on (`failSwapOn: false`)
  /// @param resolvConf the file that its kubelet hands on to pods, if it names one
  /// @param runtimes programs that containerd's configuration names and that are not among the
  ///   files, by the runtime that they are for
  /// @param hostsLines lines of /etc/hosts outside Kubespray's block
  /// @param cniPlugins a plugin in the folder of CNI's that containerd looks into, where that is
  ///   not among the files
  /// @param linked those of its programs that a host must load with its own libc
  /// @param stays files of its own that nobody else gets, and why
  /// @param pods where its kubelet keeps pods and their volumes
  /// @param images where its container runtime keeps images and containers
  /// @param owned packages that its programs are from
  public record Settings(
      boolean swapTaken,
      Optional<String> resolvConf,
      Map<String, String> runtimes,
      List<String> hostsLines,
      Optional<String> cniPlugins,
      List<Linked> linked,
      Map<String, String> stays,
      DataFolder pods,
      DataFolder images,
      List<OwnedPackage> owned) {
    public static final Settings NONE = new Settings(false, Optional.empty(), Map.of(), List.of());

    public Settings(
        boolean swapTaken,
        Optional<String> resolvConf,
        Map<String, String> runtimes,
        List<String> hostsLines) {
      this(swapTaken, resolvConf, runtimes, hostsLines, Optional.empty(), List.of(), Map.of());
    }

    /// With what grows in the usual places.
    public Settings(
        boolean swapTaken,
        Optional<String> resolvConf,
        Map<String, String> runtimes,
        List<String> hostsLines,
        Optional<String> cniPlugins,
        List<Linked> linked,
        Map<String, String> stays) {
      this(
          swapTaken,
          resolvConf,
          runtimes,
          hostsLines,
          cniPlugins,
          linked,
          stays,
          new DataFolder(DataFolder.PODS, ""),
          new DataFolder(DataFolder.IMAGES, ""));
    }

    /// With programs that nobody's packages brought.
    public Settings(
        boolean swapTaken,
        Optional<String> resolvConf,
        Map<String, String> runtimes,
        List<String> hostsLines,
        Optional<String> cniPlugins,
        List<Linked> linked,
        Map<String, String> stays,
        DataFolder pods,
        DataFolder images) {
      this(
          swapTaken,
          resolvConf,
          runtimes,
          hostsLines,
          cniPlugins,
          linked,
          stays,
          pods,
          images,
          List.of());
    }

    /// The same with programs from these packages.
    public Settings from(List<OwnedPackage> packages) {
      return new Settings(
          swapTaken,
          resolvConf,
          runtimes,
          hostsLines,
          cniPlugins,
          linked,
          stays,
          pods,
          images,
          packages);
    }

    /// The same with what grows in other places.
    public Settings keeping(DataFolder itsPods, DataFolder itsImages) {
      return new Settings(
          swapTaken,
          resolvConf,
          runtimes,
          hostsLines,
          cniPlugins,
          linked,
          stays,
          itsPods,
          itsImages,
          owned);
    }

    public Settings {
      owned = List.copyOf(owned);
      linked = List.copyOf(linked);
      stays = Map.copyOf(stays);
      runtimes = Map.copyOf(runtimes);
      hostsLines = List.copyOf(hostsLines);
    }
  }

  /// @param env text of /etc/kubernetes/kubelet.env; passwords in URLs are cut off
  /// @param unit kubelet.service with its drop-ins, as `systemctl cat` shows them
  /// @param version as it says itself, `v1.35.4`; empty if it didn't
  /// @param servingCertificates whether it asks the cluster for the certificate that it serves with
  ///   (`serverTLSBootstrap`)
  /// @param kubeadm version of the kubeadm beside it, `v1.35.4`; empty if it didn't say
  /// @param kubeadmFlags what its unit takes from kubeadm-flags.env
  public record Kubelet(
      String env,
      String unit,
      String version,
      boolean servingCertificates,
      String kubeadm,
      String kubeadmFlags) {
    public Kubelet(String env, String unit, String version, boolean servingCertificates) {
      this(env, unit, version, servingCertificates, "", "");
    }
  }

  /// @param mode octal
  /// @param link where a symbolic link points
  public record ModelFile(
      String path,
      Kind kind,
      String mode,
      String owner,
      String group,
      long size,
      Optional<String> link) {
    /// What it is.
    public enum Kind {
      FILE,
      FOLDER,
      LINK
    }
  }
}
