package io.kubegraft.plan.upgrade;

import static io.kubegraft.release.Companion.CONTAINERD;
import static io.kubegraft.release.Companion.COREDNS;
import static io.kubegraft.release.Companion.ETCD;
import static io.kubegraft.release.Companion.RUNC;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.cluster.host.Installed;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Sites;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// In which pass etcd, containerd, runc and CoreDNS get which version. A patch release of
/// Kubernetes changes none of them.
///
/// * etcd goes before the control planes of the minor version that it belongs to.
/// * containerd and runc go where a node is drained anyway, before its kubelet.
/// * CoreDNS goes after the last control planes, before the last kubelets.
///
/// So each comes before something by which the next plan sees that the way is not at its end.
public final class CompanionWay {
  private static final Pattern DNS_IMAGE = Pattern.compile("(.*/coredns):(v[\\d.]+)");

  /// @param members those that are older
  /// @param servingV2 those that must first be restarted without version 2 of the API
  public record EtcdRound(
      CompanionFile file, List<EtcdMember> members, List<EtcdMember> servingV2) {}

  /// @param repository of its images
  /// @param before the oldest image that runs
  public record DnsChange(CompanionFile file, String repository, String before, boolean isDual) {}

  private record Turn(Version pass, String host) {}

  private final UpgradeFindings found;
  private final UpgradeRequest wanted;
  private final LiveHosts hosts;
  private final CompanionChoice choice;
  private final Map<Version, List<EtcdRound>> etcd = new HashMap<>();
  private final Map<Turn, List<CompanionFile>> runtimes = new HashMap<>();
  private final Map<Version, DnsChange> dns = new HashMap<>();
  private final Map<Version, Map<String, List<CompanionFile>>> needs = new HashMap<>();

  /// By what is said of them, the hosts whose programs stay.
  private final Map<String, Set<String>> staying = new TreeMap<>();

  private final List<Note> notes = new ArrayList<>();

  /// Whether something stays for want of a file.
  private boolean isFolderShort;

  /// @param going whose kubelets go along
  public CompanionWay(
      UpgradeFindings found,
      UpgradeRequest wanted,
      LiveHosts hosts,
      List<Pass> passes,
      List<HostSpec> going) {
    this.found = found;
    this.wanted = wanted;
    this.hosts = hosts;
    this.choice = new CompanionChoice(found);
    LiveVersions versions = new LiveVersions(found);
    planEtcd(passes, versions.oldestServer().minor());
    going.forEach(host -> planRuntime(host, passes, versions.kubelet(host.nodeName()).minor()));
    Minor oldest = versions.oldestKubelet(going.stream().map(HostSpec::nodeName).toList()).minor();
    if (!passes.isEmpty() && oldest.compareTo(passes.getLast().version().minor()) < 0) {
      found.surroundings().dns().ifPresent(it -> planDns(it, passes.getLast().version()));
    }
  }

  private void planEtcd(List<Pass> passes, Minor servers) {
    Map<EtcdMember, Version> running = new LinkedHashMap<>();
    found.state().etcd().members().stream()
        .sorted(Comparator.comparing(EtcdMember::name))
        .forEach(it -> Version.parse(it.version()).ifPresent(version -> running.put(it, version)));
    for (Pass pass : passes) {
      Optional<Version> oldest = running.values().stream().min(Version::compareTo);
      if (oldest.isEmpty() || pass.version().minor().compareTo(servers) <= 0) {
        continue;
      }
      for (Version to : wanted.companions().way(ETCD, oldest.get(), pass.version().minor())) {
        CompanionFile file =
            new CompanionFile(ETCD, to, !EtcdHosts.isExternal(found.state()), false);
        List<EtcdMember> older =
            running.entrySet().stream()
                .filter(member -> member.getValue().compareTo(to) < 0)
                .map(Map.Entry::getKey)
                .toList();
        etcd.computeIfAbsent(pass.version(), _ -> new ArrayList<>())
            .add(new EtcdRound(file, older, servingV2(running, to)));
        for (EtcdMember member : older) {
          running.put(member, to);
          hosts.of(member).ifPresent(host -> need(pass.version(), host, file));
        }
      }
    }
  }

  private List<EtcdMember> servingV2(Map<EtcdMember, Version> running, Version to) {
    Minor last = Companions.ETCD_BEFORE_3_6.minor();
    return running.entrySet().stream()
        .filter(it -> to.minor().compareTo(last) > 0 && it.getValue().minor().compareTo(last) <= 0)
        .map(Map.Entry::getKey)
        .filter(member ->
            hosts
                .of(member)
                .flatMap(host -> Optional.ofNullable(found.members().get(host.name())))
                .filter(MemberSetup::servesV2)
                .isPresent())
        .toList();
  }

  private void planRuntime(HostSpec host, List<Pass> passes, Minor kubelet) {
    KubeletSetup setup = found.kubelets().get(host.name());
    Optional<Architecture> machine = hosts.architecture(host);
    if (setup == null || machine.isEmpty()) {
      return;
    }
    for (Companion companion : List.of(RUNC, CONTAINERD)) {
      Optional<Installed> installed = companion == RUNC ? setup.runc() : setup.containerd();
      Optional<Version> running = installed.flatMap(it -> Version.parse(it.version()));
      for (Pass pass : passes) {
        if (running.isEmpty()
            || !pass.kubelets()
            || pass.version().minor().compareTo(kubelet) <= 0) {
          continue;
        }
        List<CompanionFile> files =
            wanted.companions().way(companion, running.get(), pass.version().minor()).stream()
                .map(to -> choice.programs(companion, to, machine.get(), setup))
                .toList();
        if (!files.isEmpty() && mayChange(host, installed.orElseThrow(), files)) {
          runtimes
              .computeIfAbsent(new Turn(pass.version(), host.name()), _ -> new ArrayList<>())
              .addAll(files);
          files.forEach(file -> need(pass.version(), host, file));
          running = Optional.of(files.getLast().version());
        }
      }
    }
  }

  private boolean mayChange(HostSpec host, Installed installed, List<CompanionFile> files) {
    Optional<String> why =
        installed
            .owner()
            .map(name -> "it is from the package " + name)
            .or(() -> files.stream().flatMap(file -> tooNew(host, file).stream()).findFirst())
            .or(() ->
                files.stream()
                    .filter(file -> file.companion() == CONTAINERD)
                    .flatMap(file ->
                        found.losses().againstContainerd(host.name(), file.version()).stream())
                    .findFirst());
    why.ifPresent(words ->
        staying
            .computeIfAbsent(
                files.getFirst().companion().title() + " is not upgraded on %s: " + words,
                _ -> new TreeSet<>())
            .add(host.name()));
    return why.isEmpty();
  }

  private Optional<String> tooNew(HostSpec host, CompanionFile file) {
    return hosts
        .architecture(host)
        .flatMap(machine ->
            Optional.ofNullable(found.kubelets().get(host.name()))
                .flatMap(
                    setup -> choice.obstacle(file.companion(), file.version(), machine, setup)))
        .map(glibc ->
            file.version() + " needs glibc " + glibc + ", and its static archive " + notFetched());
  }

  private String notFetched() {
    isFolderShort = true;
    return "is not in " + wanted.folder();
  }

  private void planDns(Surroundings.Dns running, Version last) {
    if (wanted.companions().kept().contains(COREDNS)) {
      return;
    }
    Map<Version, Matcher> images = new TreeMap<>();
    for (String image : running.images()) {
      Matcher parts = DNS_IMAGE.matcher(image);
      Optional<Version> version =
          parts.matches() ? Version.parse(parts.group(2)) : Optional.empty();
      if (version.isEmpty() || running.manager().isPresent()) {
        notes.add(
            new Note(
                "CoreDNS is not upgraded: "
                    + running
                        .manager()
                        .map(name -> name + " manages it")
                        .orElse("kubegraft does not recognise its image (" + image + ")")));
        return;
      }
      images.put(version.get(), parts);
    }
    Map.Entry<Version, Matcher> oldest = images.entrySet().iterator().next();
    for (Version to : wanted.companions().way(COREDNS, oldest.getKey(), last.minor())) {
      CompanionFile file = CompanionFile.image(COREDNS, to);
      Optional<StoredCompanion> other = choice.insteadOf(file);
      if (other.isPresent()) {
        notes.add(
            new Note(
                "CoreDNS is not upgraded: kubeadm %s may not know %s, and %s %s"
                    .formatted(last.minor(), other.get().file().version(), to, notFetched())));
        return;
      }
      dns.put(
          last,
          new DnsChange(
              file, oldest.getValue().group(1), oldest.getValue().group(), running.isDual()));
      hosts.all().stream().filter(hosts::isReached).forEach(host -> need(last, host, file));
    }
  }

  private void need(Version pass, HostSpec host, CompanionFile file) {
    needs
        .computeIfAbsent(pass, _ -> new HashMap<>())
        .computeIfAbsent(host.name(), _ -> new ArrayList<>())
        .add(file);
  }

  public List<EtcdRound> etcd(Version pass) {
    return etcd.getOrDefault(pass, List.of());
  }

  /// Members that get another version on the way.
  public List<EtcdMember> members() {
    return etcd.values().stream()
        .flatMap(List::stream)
        .flatMap(round -> round.members().stream())
        .distinct()
        .sorted(Comparator.comparing(EtcdMember::name))
        .toList();
  }

  /// In the order in which they are replaced.
  public List<CompanionFile> runtime(Version pass, HostSpec host) {
    return runtimes.getOrDefault(new Turn(pass, host.name()), List.of());
  }

  public Optional<DnsChange> dns(Version pass) {
    return Optional.ofNullable(dns.get(pass));
  }

  /// What a host must have for a pass.
  public List<CompanionFile> needs(Version pass, HostSpec host) {
    return needs.getOrDefault(pass, Map.of()).getOrDefault(host.name(), List.of());
  }

  /// By which name the cluster will run an image.
  public String image(Version pass, CompanionFile file) {
    return dns(pass)
        .filter(_ -> file.companion() == COREDNS)
        .map(change -> change.repository() + ":" + file.version())
        .orElseGet(() -> found.running().etcdRepository() + "/etcd:" + etcdTag(file));
  }

  /// etcd's makers write `v3.6.16` in quay.io/coreos, from where Kubespray takes it. Kubernetes'
  /// registry has tags of its own, such as `3.6.16-0`: the one that was fetched is there.
  private String etcdTag(CompanionFile file) {
    String repository = found.running().etcdRepository();
    if (repository.endsWith("/coreos")
        || (found.running().etcdTag().startsWith("v") && !repository.equals(Sites.REGISTRY))) {
      return file.version().toString();
    }
    return found.companions().stream()
        .filter(stored -> stored.file().equals(file))
        .flatMap(stored -> stored.image().stream())
        .filter(name -> !name.contains("/coreos/"))
        .map(name -> name.substring(name.lastIndexOf(':') + 1))
        .filter(file.tags()::contains)
        .findFirst()
        .orElse(file.tags().getFirst());
  }

  /// Why something does not go along.
  public List<Note> notes() {
    List<Note> all = new ArrayList<>();
    staying.forEach((words, where) -> all.add(new Note(words.replace("%s", Many.names(where)))));
    all.addAll(notes);
    if (isFolderShort) {
      List<Architecture> machines =
          choice.wished(wanted).stream()
              .flatMap(it -> it.machines().stream())
              .distinct()
              .sorted()
              .toList();
      all.add(
          new Note(
              "to fetch what the directory lacks (with a mirror, add --from, --github and --registry):",
              List.of(
                  new Supplies(found, wanted, hosts)
                      .fetchCommand(List.of(wanted.to().toString()), machines))));
    }
    return all;
  }
}
