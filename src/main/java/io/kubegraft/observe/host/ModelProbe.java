package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.OwnedPackage;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.cluster.node.NodeModel.ModelFile;
import io.kubegraft.cluster.node.Site;
import io.kubegraft.cluster.value.DataFolder;
import io.kubegraft.cluster.value.Linked;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Reads from a donor what makes it a node: one script, one round trip.
public final class ModelProbe {
  /// The script starts hundreds of programs, also while the donor serves several newcomers.
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private ModelProbe() {}

  /// @param node the donor's node name
  public static NodeModel read(Host donor, String node) {
    return read(donor, node, List.of());
  }

  /// @param extras paths of `kubegraft_extra_files`
  public static NodeModel read(Host donor, String node, Collection<String> extras) {
    return parse(donor.name(), node, donor.must(script(extras), LIMIT));
  }

  static String script() {
    return script(List.of());
  }

  private static String script(Collection<String> extras) {
    return Script.of(
                "read the configuration of the node",
                "observe/host/linked.sh",
                "observe/host/reads.sh",
                "observe/host/trusts.sh",
                "observe/host/site.sh",
                "observe/host/extra.sh",
                "observe/host/owners.sh",
                "observe/host/model.sh")
            .text()
        + extras.stream()
            .map(path -> "extra " + Shell.quote(path) + "\n")
            .collect(Collectors.joining())
        + "echo end\n";
  }

  static NodeModel parse(String host, String node, String output) {
    List<String> lines = output.lines().toList();
    if (lines.isEmpty() || !lines.getLast().equals("end")) {
      throw new ObserveException(
          Code.DONOR,
          host + ": reading the configuration of the node stopped after line " + lines.size(),
          Next.on(host, "systemctl status kubelet"));
    }
    Map<String, String> single = new LinkedHashMap<>();
    List<ModelFile> files = new ArrayList<>();
    Map<String, String> packages = new LinkedHashMap<>();
    List<String> images = new ArrayList<>();
    List<String> startImages = new ArrayList<>();
    List<String> hosts = new ArrayList<>();
    List<String> hostsLines = new ArrayList<>();
    Map<String, String> links = new LinkedHashMap<>();
    Map<String, String> runtimes = new LinkedHashMap<>();
    Map<String, String> stays = new LinkedHashMap<>();
    Map<String, OwnedPackage> owned = new TreeMap<>();
    Map<String, List<String>> owns = new TreeMap<>();
    List<Linked> linked = new ArrayList<>();
    List<String> ofControlPlane = new ArrayList<>();
    SiteLines site = new SiteLines(lines.subList(0, lines.size() - 1));
    for (String line : site.beforeExtras()) {
      int space = line.indexOf(' ');
      String key = space < 0 ? line : line.substring(0, space);
      String value = space < 0 ? "" : line.substring(space + 1);
      switch (key) {
        case "link" -> {
          String[] fields = value.split("\\|", 2);
          links.put(fields[0], fields[1]);
        }
        case "file" -> files.add(file(value, links));
        case "package" -> {
          String[] words = value.split(" ");
          packages.put(words[0], words[1]);
        }
        case "image" -> images.add(value);
        case "start" -> startImages.add(value.strip());
        case "hosts" -> hosts.add(value);
        case "hostsline" -> hostsLines.add(value.strip());
        case "static" -> ofControlPlane.add(value.strip());
        case "owned" -> {
          String[] words = value.split(" ");
          owned.put(
              words[0], new OwnedPackage(words[0], words[1], words[2].equals("held"), List.of()));
        }
        case "owns" -> {
          String[] words = value.split(" ", 2);
          owns.computeIfAbsent(words[0], _ -> new ArrayList<>()).add(words[1]);
        }
        case "linked" -> linked.add(Linked.of(host, value));
        case "stays" -> {
          String[] fields = value.split("\\|", 2);
          stays.put(fields[0], fields[1]);
        }
        case "runtimefile" -> {
          String[] words = value.split(" ", 2);
          runtimes.put(words[0], words[1]);
        }
        default -> single.put(key, value);
      }
    }
    if (single.containsKey("unpackaged")) {
      String unit = single.get("unpackaged");
      throw new ObserveException(
          Code.DONOR,
          host
              + " can't be a donor: its container runtime was installed from a"
              + " package that can't be found ("
              + unit
              + ")",
          Next.on(host, "dpkg -S " + unit + " || rpm -qf " + unit));
    }
    Site ofSite = site.site();
    // A registry's key is the cluster's, wherever it lies.
    stays.keySet().removeAll(ofSite.paths());
    boolean controlPlane = single.containsKey("controlplane");
    return new NodeModel(
        node,
        host,
        files,
        packages,
        required(single, "runtime", host, "no supported container runtime is active"),
        images.stream().sorted().distinct().toList(),
        startImages.stream().sorted().distinct().toList(),
        required(single, "server", host, "its kubelet.conf has no server"),
        Optional.ofNullable(single.get("joinconfig"))
            .map(ModelProbe::decoded)
            .or(() -> Optional.of(joinConfig(single))),
        required(single, "bindir", host, "its kubelet.service has no path of the kubelet"),
        hosts,
        new NodeModel.Settings(
                single.getOrDefault("failswapon", "").equalsIgnoreCase("false"),
                Optional.ofNullable(single.get("resolvconf")).filter(path -> !path.isBlank()),
                runtimes,
                hostsLines,
                Optional.ofNullable(single.get("cni")).map(String::strip),
                linked,
                stays,
                DataFolder.of(single.getOrDefault("pods", ""), DataFolder.PODS),
                DataFolder.of(single.getOrDefault("images", ""), DataFolder.IMAGES))
            .from(
                owned.values().stream()
                    .map(it ->
                        new OwnedPackage(
                            it.name(),
                            it.version(),
                            it.held(),
                            spelt(owns.getOrDefault(it.name(), List.of()), files)))
                    .toList()),
        new NodeModel.Kubelet(
            decoded(single.getOrDefault("kubeletenv", "")),
            decoded(single.getOrDefault("kubeletunit", "")),
            single.getOrDefault("kubeletversion", "").strip(),
            single.containsKey("serving"),
            single.getOrDefault("kubeadmversion", "").strip(),
            single.getOrDefault("kubeadmflags", "").strip()),
        controlPlane
            ? Optional.of(
                new NodeModel.OfControlPlane(
                    ofControlPlane.stream().sorted().distinct().toList(), said(single, "asked")))
            : Optional.empty(),
        ofSite);
  }

  /// Where /lib leads to /usr/lib, a package may spell a path as the host doesn't.
  private static List<String> spelt(List<String> paths, List<ModelFile> files) {
    Map<String, String> here =
        files.stream()
            .collect(
                Collectors.toMap(
                    file -> file.path().replaceFirst("^/usr/", "/"),
                    ModelFile::path,
                    (first, _) -> first));
    return paths.stream()
        .map(path -> here.getOrDefault(path.replaceFirst("^/usr/", "/"), path))
        .distinct()
        .toList();
  }

  /// How a worker joins whose donor has no file that says it: control planes have none, nor have
  /// nodes that somebody joined by hand.
  private static String joinConfig(Map<String, String> facts) {
    return "kind: JoinConfiguration\n"
        + said(facts, "clientca").map("caCertPath: %s\n"::formatted).orElse("")
        + said(facts, "patches").map("patches: {directory: %s}\n"::formatted).orElse("")
        + said(facts, "crisocket")
            .map("nodeRegistration: {criSocket: \"%s\"}\n"::formatted)
            .orElse("");
  }

  private static Optional<String> said(Map<String, String> facts, String key) {
    return Optional.ofNullable(facts.get(key)).map(String::strip).filter(it -> !it.isEmpty());
  }

  private static String decoded(String base64) {
    return new String(Base64.getDecoder().decode(base64.strip()), StandardCharsets.UTF_8);
  }

  private static String required(
      Map<String, String> facts, String key, String host, String otherwise) {
    String value = facts.getOrDefault(key, "").strip();
    if (value.isEmpty()) {
      throw new ObserveException(
          Code.DONOR,
          host + " can't be a donor: " + otherwise,
          Next.on(host, "systemctl status kubelet containerd"));
    }
    return value;
  }

  /// `regular file|755|root|root|105107456|/usr/local/bin/kubelet`; where a link points was said
  /// before.
  static ModelFile file(String text, Map<String, String> links) {
    String[] fields = text.split("\\|", 6);
    String path = fields[5];
    ModelFile.Kind kind =
        switch (fields[0]) {
          case "directory" -> ModelFile.Kind.FOLDER;
          case "symbolic link" -> ModelFile.Kind.LINK;
          default -> ModelFile.Kind.FILE;
        };
    return new ModelFile(
        path,
        kind,
        fields[1],
        account(fields[2], fields[1]),
        account(fields[3], fields[1]),
        kind == ModelFile.Kind.FILE ? Long.parseLong(fields[4]) : 0,
        kind == ModelFile.Kind.LINK ? Optional.ofNullable(links.get(path)) : Optional.empty());
  }

  /// A file out of an archive often belongs to a number that no account has. Its copy is root's,
  /// unless that would let a program run as root.
  public static String account(String name, String mode) {
    return name.equals("UNKNOWN") && mode.length() <= 3 ? "root" : name;
  }
}
