package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.rolling.Dependents.Setting;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds where a setting, in whatever format, leads a program to a host that leaves.
///
/// Only whole words count: 10.0.0.1 is not 10.0.0.11. What says something about the host and leads
/// nobody there does not count: a comment, a network, NO_PROXY, the host's own line of a hosts
/// file, its own section, the name that Kubespray leaves in kube-proxy's `hostnameOverride`.
public final class Mentions {
  /// An IPv6 address, or a word; then a port, or what makes the word a key.
  private static final Pattern WORD =
      Pattern.compile(
          "(?<word>(?<![\\w:])(?:[0-9a-f]{0,4}:){2,7}[0-9a-f]{1,4}(?![\\w.:])|\\w[\\w.-]*+)"
              + "(?:]?:(?<port>\\d{1,5})\\b|(?<key>[\"']? ?(?:=|:(?=[\\s\"'{\\[]|$)))"
              + "|(?<network>/\\d{1,3}\\b))?");

  private static final Pattern LEADS_NOWHERE =
      Pattern.compile("no.?proxy|bind.?addr|listen(.?addr(ess)?)?$");
  private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");
  private static final Pattern OF_A_LIST = Pattern.compile("\\s*[-\"']");
  private static final Pattern OF_A_NODE =
      Pattern.compile("hostname.?override|node.?names?$|^nodes?$");
  private static final Pattern OF_A_SERVER =
      Pattern.compile("host|server|endpoint|addr|url|peer|target|upstream");

  /// By each of their names and addresses.
  private final Map<String, RemovedHost> leavers = new HashMap<>();

  /// By the first part of a name that has several.
  private final Map<String, RemovedHost> shortNames = new HashMap<>();

  private final Set<String> staying = new HashSet<>();

  public Mentions(List<RemovedHost> leaving, ClusterState state) {
    for (RemovedHost leaver : leaving) {
      for (String known : leaver.identity()) {
        String name = known.toLowerCase(Locale.ROOT);
        if (Addresses.isOwn(name)) {
          leavers.put(name, leaver);
        } else if (!Addresses.isAddress(name) && !name.equals("localhost")) {
          leavers.put(name, leaver);
          shortNames.put(firstPart(name), leaver);
        }
      }
    }
    Set<String> nodes = leaving.stream().map(RemovedHost::nodeName).collect(Collectors.toSet());
    state.nodes().stream()
        .filter(node -> !nodes.contains(node.name()))
        .flatMap(node -> Stream.concat(Stream.of(node.name()), node.addresses().stream()))
        .forEach(name -> staying.add(Addresses.canonical(name)));
    staying.forEach(name -> shortNames.remove(firstPart(name)));
  }

  /// @param word the host's name or address, as it stands there
  record Mention(RemovedHost host, String word, Optional<String> port) {
    String inWords() {
      return port.map(it -> (word.contains(":") ? "[" + word + "]" : word) + ":" + it).orElse(word);
    }
  }

  public boolean areIn(Setting setting) {
    return !in(setting).isEmpty();
  }

  List<Mention> in(Setting setting) {
    String key = setting.key().toLowerCase(Locale.ROOT);
    if (setting.configMap().isPresent() && named(key).isPresent()) {
      return List.of();
    }
    List<String> lines = setting.text().toLowerCase(Locale.ROOT).lines().toList();
    List<Mention> found = new ArrayList<>();
    for (String line : lines) {
      // In a file or a script, a key holds for its line and for the list below it.
      if (lines.size() > 1 && !OF_A_LIST.matcher(line).lookingAt()) {
        key = "";
      }
      String text = COMMENT.matcher(line).replaceFirst("");
      if (!isOwnHostsLine(text)) {
        key = search(text, key, found);
      }
    }
    return found.stream().distinct().toList();
  }

  /// In a text that is known to name a server.
  Optional<Mention> asServer(String text) {
    List<Mention> found = new ArrayList<>();
    search(text.toLowerCase(Locale.ROOT), "server", found);
    return found.stream().findFirst();
  }

  /// @return the last key
  private String search(String line, String before, List<Mention> found) {
    String key = before;
    Matcher word = WORD.matcher(line);
    while (word.find()) {
      int start = word.start();
      boolean url = line.startsWith("//", start - 2) || line.startsWith("@", start - 1);
      if (!url && (word.group("key") != null || line.startsWith("--", start - 2))) {
        key = word.group("word");
      } else if (url || (word.group("network") == null && !line.startsWith("/", start - 1))) {
        mention(word, url, key).ifPresent(found::add);
      }
    }
    return key;
  }

  private Optional<Mention> mention(Matcher found, boolean url, String key) {
    String whole = found.group("word");
    String word = whole.endsWith(".") ? whole.substring(0, whole.length() - 1) : whole;
    Optional<String> port = Optional.ofNullable(found.group("port"));
    return named(word)
        .filter(_ -> url || !LEADS_NOWHERE.matcher(key).find())
        .filter(host -> url || port.isPresent() || isServer(word, key, host))
        .map(host -> new Mention(host, word, port));
  }

  /// A node may be called `worker` or `master`, which are also words, and a longer or shorter name
  /// may be another's: these count only as the value of a key that asks for a server.
  private boolean isServer(String word, String key, RemovedHost host) {
    if (named(key).filter(host::equals).isPresent()) {
      return false;
    }
    boolean unmistakable =
        leavers.containsKey(word) && word.chars().anyMatch(c -> c == '.' || Character.isDigit(c));
    // A node may have its address for a name.
    return (Addresses.isAddress(word)
            && !(word.equals(host.nodeName()) && OF_A_NODE.matcher(key).find()))
        || (!OF_A_NODE.matcher(key).find() && (unmistakable || OF_A_SERVER.matcher(key).find()));
  }

  private Optional<RemovedHost> named(String word) {
    if (Addresses.isAddress(word)) {
      String address = Addresses.canonical(word);
      return Optional.ofNullable(leavers.get(address)).filter(_ -> !staying.contains(address));
    }
    if (staying.contains(word) || word.endsWith(".svc") || word.contains(".svc.")) {
      return Optional.empty();
    }
    return Optional.ofNullable(leavers.get(word))
        .or(() -> Optional.ofNullable(shortNames.get(word)))
        .or(() -> Optional.ofNullable(leavers.get(firstPart(word))));
  }

  /// An address and names, all of one host.
  private boolean isOwnHostsLine(String line) {
    List<String> words = List.of(line.strip().split("\\s+"));
    return words.size() > 1
        && Addresses.isAddress(words.getFirst())
        && words.stream().map(this::named).distinct().count() == 1;
  }

  private static String firstPart(String name) {
    return name.split("\\.", 2)[0];
  }
}
