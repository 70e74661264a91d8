package io.kubegraft.graft.copy;

import io.kubegraft.plan.step.Identity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Turns a donor's file into its newcomer's.
///
/// Promises:
/// 1. Every name and address of the donor, as a whole word, becomes the newcomer's own.
/// 2. What merely contains one (`k8s-node1` in `k8s-node10`, `10.0.0.1` in `10.0.0.14`) stays.
/// 3. Lists of *all* hosts of the cluster (`NO_PROXY`, `IPAddressAllow`) are no identity: there the
///    newcomer's address joins the donor's.
/// 4. A proxy or a registry that runs on the donor is the newcomer's, too: its address stays.
/// 5. {@link #traces} finds whatever else is left, so that nothing of the donor's identity is ever
///    written to a newcomer.
public final class Rewrite {
  /// What is between a variable and its value in units, shell, JSON, TOML and a list of YAML.
  private static final String IS = "[\"']?(?:\\s*\\n\\s*value)?[ \\t]*[=:][ \\t]*(?!\\w+=)";

  private static final String VALUE =
      "(?:\"[^\"\\n]*\"|'[^'\\n]*'|(?:[^\\s\"']++|(?<=,)[ \\t]++)*+)";
  private static final String LISTS = "(?i:no_?proxy)" + IS + VALUE + "|IPAddressAllow.*";
  private static final String PROXIES = "(?i:(?:https?|all)_?proxy)" + IS + VALUE;

  private final Identity from;
  private final Identity to;

  /// The parts of a text in which the donor is not the host that the text is about.
  private final Pattern shared;

  public Rewrite(Identity from, Identity to) {
    this(from, to, List.of());
  }

  /// @param registries those that run on the donor, `host` or `host:port`
  public Rewrite(Identity from, Identity to, List<String> registries) {
    this.from = from;
    this.to = to;
    this.shared =
        Pattern.compile(
            "(?<list>"
                + LISTS
                + ")|"
                + PROXIES
                + registries.stream().map(it -> "|" + registry(it)).collect(Collectors.joining()));
  }

  /// Without a port it is known by its place: in an address, in an image's name, or as a key.
  private static String registry(String registry) {
    String itself = "(?<![A-Za-z0-9_.-])" + Pattern.quote(registry);
    return registry.matches(".*:\\d+")
        ? itself + "(?!\\d)"
        : "(?<=//|\\.[\"']|- [\"']?)%1$s(?![\\w.:-])|%1$s(?=/[a-z]|\"\\s*:)".formatted(itself);
  }

  public String apply(String text) {
    return parts(text, this::withNewcomer, UnaryOperator.identity(), this::own);
  }

  /// For files that carry no identity: only the lists of all hosts change.
  public String withNewcomerInLists(String text) {
    return parts(text, this::withNewcomer, UnaryOperator.identity(), UnaryOperator.identity());
  }

  private String parts(
      String text,
      UnaryOperator<String> list,
      UnaryOperator<String> service,
      UnaryOperator<String> rest) {
    StringBuilder result = new StringBuilder();
    Matcher part = shared.matcher(text);
    int end = 0;
    while (part.find()) {
      result.append(rest.apply(text.substring(end, part.start())));
      result.append((part.group("list") == null ? service : list).apply(part.group()));
      end = part.end();
    }
    return result.append(rest.apply(text.substring(end))).toString();
  }

  private String own(String line) {
    String result = line;
    for (String name : longestFirst(from.names())) {
      result = name(name).matcher(result).replaceAll(Matcher.quoteReplacement(to.nodeName()));
    }
    for (String address : longestFirst(from.addresses())) {
      Optional<String> own = ofFamily(address);
      if (own.isPresent()) {
        result = address(address).matcher(result).replaceAll(Matcher.quoteReplacement(own.get()));
      }
    }
    return result;
  }

  /// The newcomer's address of the same family. Where it has none the donor's stays, and is a
  /// trace.
  private Optional<String> ofFamily(String address) {
    boolean six = address.contains(":");
    return to.addresses().stream().filter(own -> own.contains(":") == six).findFirst();
  }

  private String withNewcomer(String list) {
    if (address(to.address()).matcher(list).find()) {
      return list;
    }
    for (String address : from.addresses()) {
      // Behind the donor's whole entry, which may have a port or a prefix length.
      Matcher entry = Pattern.compile(address(address) + "[^\\s,\"']*").matcher(list);
      if (entry.find()) {
        String separator = list.startsWith("IPAddressAllow") ? " " : ",";
        return list.substring(0, entry.end())
            + separator
            + to.address()
            + list.substring(entry.end());
      }
    }
    return list;
  }

  /// What is left of the donor in a text, as `word (line 3)`.
  public List<String> traces(String text) {
    List<String> traces = new ArrayList<>();
    UnaryOperator<String> blank = part -> part.replaceAll(".+", " ");
    List<String> lines = parts(text, blank, blank, UnaryOperator.identity()).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      for (String name : from.names()) {
        if (!to.names().contains(name) && name(name).matcher(line).find()) {
          traces.add(name + " (line " + (i + 1) + ")");
        }
      }
      for (String address : from.addresses()) {
        if (!to.addresses().contains(address) && address(address).matcher(line).find()) {
          traces.add(address + " (line " + (i + 1) + ")");
        }
      }
    }
    return traces;
  }

  /// A name ends where no letter, digit, dash or underscore follows; a dot after it ends it as well
  /// (`k8s-node4.cluster.local` is the same host), a dot before it does not.
  private static Pattern name(String name) {
    return Pattern.compile("(?<![A-Za-z0-9_.-])" + Pattern.quote(name) + "(?![A-Za-z0-9_-])");
  }

  /// An address ends where neither a digit nor a dot and a digit follows; a port or a prefix length
  /// may.
  private static Pattern address(String address) {
    return Pattern.compile(
        "(?<![A-Za-z0-9_.])" + Pattern.quote(address) + "(?![A-Za-z0-9_]|\\.[0-9])");
  }

  private static List<String> longestFirst(List<String> words) {
    return words.stream().sorted(Comparator.comparingInt(String::length).reversed()).toList();
  }
}
