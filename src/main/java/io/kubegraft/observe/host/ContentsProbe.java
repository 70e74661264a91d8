package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.HostItem;
import io.kubegraft.cluster.host.HostItem.Caution;
import io.kubegraft.cluster.host.HostItem.Kind;
import io.kubegraft.cluster.host.Tools;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads what a site has put on a host, and asks another host for the same: one round trip each.
public final class ContentsProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /// Units that kubegraft's own steps enable, that follow from a host's roles or hardware, or of
  /// which the check of the host speaks.
  private static final Pattern NO_SITES_UNIT =
      Pattern.compile(
          "(?:kubelet|containerd|etcd|etcd-events|haproxy|keepalived|fapolicyd|"
              + String.join("|", HostProbe.FIREWALL_UNITS)
              + ")\\.service|k8s-certs-renew\\..*|snap[.-].*|.*getty@.*|ifup@.*|.*\\.swap");

  private static final Pattern LOCAL_NAME = Pattern.compile("localhost.*|ip6-.*|ipv6-.*");
  private static final Pattern KEY_FILE = Pattern.compile(".*\\.(?:p12|pfx|jks|keytab)");
  private static final Pattern SETTING =
      Pattern.compile("([^:]*):\\s*-?(\\w[\\w-]*(?:[./][\\w-]+)+)\\s*=(.*)");

  private ContentsProbe() {}

  /// @param own the host's names and addresses
  public static List<HostItem> read(Host host, Collection<String> own) {
    String names = own.stream().map(it -> " -e " + Shell.quote(it)).collect(Collectors.joining());
    ProbeAnswer answer = ask(host, "read what the host has", "contents" + names);
    return Stream.concat(files(answer, own), others(answer, own)).sorted(HostItem.ORDER).toList();
  }

  /// What a host has of some things.
  ///
  /// @param absent those of them that it hasn't; of settings those that no file of its own has
  /// @param live its kernel's values of these settings
  public record Found(List<HostItem> absent, Map<String, String> live) {}

  public static Found find(Host host, List<HostItem> items) {
    List<String> settings = names(items, Kind.SETTING).map(key -> key.replace('.', '/')).toList();
    ProbeAnswer answer =
        ask(
            host,
            "compare the host with its peers",
            "absent %s\nlive %s\nwithout_files"
                .formatted(Shell.words(names(items, Kind.FILE).toList()), Shell.words(settings)));
    Set<String> absent = Set.copyOf(answer.all("absent"));
    Set<String> there =
        others(answer, List.of()).map(HostItem::identity).collect(Collectors.toSet());
    Map<String, String> live = new HashMap<>();
    for (String line : answer.all("live")) {
      String[] parts = line.split(":", 2);
      live.put(parts[0].replace('/', '.'), parts.length < 2 ? "" : oneSpaced(parts[1]));
    }
    return new Found(
        items.stream()
            .filter(it ->
                it.kind() == Kind.FILE
                    ? absent.contains(it.name())
                    : !there.contains(it.identity()))
            .toList(),
        live);
  }

  private static ProbeAnswer ask(Host host, String title, String calls) {
    String packages = "\ninstalled " + Shell.words(Tools.PACKAGES) + "\nexit 0\n";
    return ProbeAnswer.of(
        host.must(
            Script.of(title, "observe/host/packages.sh", "observe/host/contents.sh")
                .then(calls + packages),
            LIMIT));
  }

  private static Stream<String> names(List<HostItem> items, Kind kind) {
    return items.stream().filter(item -> item.kind() == kind).map(HostItem::name);
  }

  private static Stream<HostItem> files(ProbeAnswer answer, Collection<String> own) {
    Map<String, String> sums = byRest(answer.all("sum"));
    Set<String> keys = Set.copyOf(answer.all("key"));
    Set<String> named = Set.copyOf(answer.all("own"));
    Pattern inPath =
        Pattern.compile(
            own.stream().map(Pattern::quote).collect(Collectors.joining("|", "\\b(?:", ")\\b")));
    return answer.all("file").stream()
        .filter(path -> path.length() > 1)
        .map(path -> {
          Optional<Caution> caution =
              keys.contains(path) || KEY_FILE.matcher(path).matches()
                  ? Optional.of(Caution.PRIVATE_KEY)
                  : Optional.of(Caution.OWN_NAME)
                      .filter(_ -> named.contains(path) || inPath.matcher(path).find());
          return new HostItem(Kind.FILE, path, sums.getOrDefault(path, ""), "", caution);
        });
  }

  private static Stream<HostItem> others(ProbeAnswer answer, Collection<String> own) {
    Map<String, String> owners = byRest(answer.all("owner"));
    Map<String, String> modules = byRest(answer.all("module"));
    return Stream.of(
            settings(answer),
            plain(Kind.MODULE, List.copyOf(modules.keySet()), modules),
            plain(Kind.UNIT, answer.all("unit"), owners)
                .filter(unit -> !NO_SITES_UNIT.matcher(unit.name()).matches()),
            plain(Kind.MOUNT_HELPER, answer.all("helper"), owners),
            plain(Kind.HOSTS_LINE, hostsLines(answer, own), Map.of()),
            plain(Kind.PACKAGE, answer.all("package"), Map.of()))
        .flatMap(items -> items);
  }

  private static Stream<HostItem> plain(Kind kind, List<String> names, Map<String, String> owners) {
    return new TreeSet<>(names)
        .stream().map(name -> new HostItem(kind, name, "", owners.getOrDefault(name, "")));
  }

  /// Of a key the last line counts.
  private static Stream<HostItem> settings(ProbeAnswer answer) {
    Map<String, HostItem> settings = new HashMap<>();
    for (String line : answer.all("setting")) {
      Matcher setting = SETTING.matcher(line);
      if (setting.matches()) {
        String key = setting.group(2).replace('/', '.');
        settings.put(
            key, new HostItem(Kind.SETTING, key, oneSpaced(setting.group(3)), setting.group(1)));
      }
    }
    return settings.values().stream();
  }

  /// Without the lines for the host itself.
  private static List<String> hostsLines(ProbeAnswer answer, Collection<String> own) {
    List<String> lines = new ArrayList<>();
    for (String line : answer.all("hosts")) {
      List<String> words = ProbeAnswer.words(line);
      if (words.size() > 1 && !words.getFirst().equals("127.0.1.1")) {
        words.stream()
            .skip(1)
            .filter(name -> !LOCAL_NAME.matcher(name).matches())
            .filter(name -> !own.contains(name) && !own.contains(name.split("\\.", 2)[0]))
            .forEach(name -> lines.add(words.getFirst() + " " + name));
      }
    }
    return lines;
  }

  /// Of lines `WORD REST` the word, by the rest.
  private static Map<String, String> byRest(List<String> lines) {
    Map<String, String> words = new HashMap<>();
    for (String line : lines) {
      String[] parts = line.split(" ", 2);
      if (parts.length == 2) {
        words.put(parts[1], parts[0]);
      }
    }
    return words;
  }

  private static String oneSpaced(String text) {
    return String.join(" ", ProbeAnswer.words(text));
  }
}
