package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.graft.copy.Rewrite;
import io.kubegraft.observe.host.HostsTemplate;
import io.kubegraft.remote.Host;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// What a newcomer gets in /etc/hosts: the block that Kubespray (up to 2.28) keeps there, with a
/// line for itself, and the lines by which the API and the registries are found. The rest of the
/// file stays as it is.
final class HostsFile {
  static final String PATH = "/etc/hosts";

  private static final String BEGIN = "# Ansible inventory hosts BEGIN";
  private static final String END = "# Ansible inventory hosts END";

  private HostsFile() {}

  /// The newcomer's whole files by their paths; none if nothing is wanted in them.
  static Map<String, String> wanted(
      NodeModel donor, Rewrite rewrite, List<String> lines, Host newcomer) {
    return wanted(newcomer, lines, block(donor.hostsBlock(), rewrite::apply));
  }

  /// The donor's block with the newcomer's line. The donor may still list a former host with the
  /// newcomer's name or address, and the first match would win.
  static Set<String> block(List<String> donors, UnaryOperator<String> rewrite) {
    List<String> own = donors.stream().map(rewrite).filter(line -> !donors.contains(line)).toList();
    Set<String> taken =
        own.stream().flatMap(line -> words(line).stream()).collect(Collectors.toSet());
    Set<String> block = new LinkedHashSet<>(donors);
    block.removeIf(
        line -> rewrite.apply(line).equals(line) && words(line).stream().anyMatch(taken::contains));
    donors.stream().filter(block::contains).map(rewrite).toList().forEach(block::add);
    return block;
  }

  /// cloud-init's template, where the host has one, comes first: a run that ends between the two
  /// still finds /etc/hosts to do.
  static Map<String, String> wanted(Host host, List<String> lines, Set<String> block) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (!block.isEmpty() || !lines.isEmpty()) {
      HostsTemplate.of(host)
          .ifPresent(it ->
              texts.put(
                  it.path(), with(it.text(), plain(lines), new LinkedHashSet<>(plain(block)))));
      texts.put(PATH, with(read(host), lines, block));
    }
    return texts;
  }

  /// cloud-init would run what stands in braces. No address or name has them.
  private static List<String> plain(Collection<String> lines) {
    return lines.stream().map(line -> line.replaceAll("[{}$]", "")).toList();
  }

  private static String with(String file, List<String> lines, Set<String> block) {
    String text = file;
    for (String line : lines) {
      text = withLine(text, line, lines);
    }
    return block.isEmpty() ? text : with(text, block);
  }

  static boolean isOne(String path) {
    return path.equals(PATH) || path.startsWith("/etc/cloud/templates/hosts.");
  }

  static String read(Host host) {
    return host.readText(PATH).orElse("127.0.0.1 localhost\n");
  }

  /// The names of the line mean its address and no other.
  ///
  /// @param wanted lines that stay: a name may have an address of each family
  static String withLine(String file, String line, List<String> wanted) {
    List<String> names = words(line).subList(1, words(line).size());
    StringBuilder text = new StringBuilder();
    boolean there = false;
    for (String old : file.lines().toList()) {
      List<String> words = words(old.replaceFirst("#.*", ""));
      if (words.equals(words(line))) {
        there = true;
        text.append(old).append('\n');
      } else if (words.stream().skip(1).noneMatch(names::contains)
          || wanted.contains(String.join(" ", words))) {
        text.append(old).append('\n');
      } else if (words.stream().skip(1).anyMatch(name -> !names.contains(name))) {
        text.append(
                words.stream()
                    .filter(name -> !names.contains(name))
                    .collect(Collectors.joining(" ")))
            .append('\n');
      }
    }
    return text + (there ? "" : line + "\n");
  }

  private static List<String> words(String line) {
    return List.of(line.strip().split("\\s+"));
  }

  static String with(String file, Set<String> lines) {
    String block = BEGIN + "\n" + String.join("\n", lines) + "\n" + END + "\n";
    int begin = file.indexOf(BEGIN);
    int end = file.indexOf(END);
    if (begin >= 0 && end > begin) {
      return file.substring(0, begin)
          + block
          + file.substring(Math.min(file.length(), end + END.length() + 1));
    }
    return (file.isEmpty() || file.endsWith("\n") ? file : file + "\n") + block;
  }
}
