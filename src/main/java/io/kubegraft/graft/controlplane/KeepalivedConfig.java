package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.copy.Rewrite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A keepalived.conf: whom it talks to, and what of it is one host's own. All else stays, to the
/// letter.
final class KeepalivedConfig {
  static final String PATH = "/etc/keepalived/keepalived.conf";

  private static final Pattern PEERS = Pattern.compile("^\\s*unicast_peer\\s*\\{\\s*([#!].*)?$");
  private static final Pattern END = Pattern.compile("^\\s*}.*$");
  private static final Pattern MASTER = Pattern.compile("(?m)^(\\s*state\\s+)MASTER\\b");
  private static final Pattern PRIORITY = Pattern.compile("(?m)^(\\s*priority\\s+)([0-9]{1,3})\\b");

  private final List<String> lines;

  KeepalivedConfig(String text) {
    this.lines = List.of(text.split("(?<=\n)", -1));
  }

  /// The text in which its lists of peers have these and not those. Peers that are neither stay.
  String withPeers(Collection<String> present, Collection<String> gone) {
    return inPeers(there -> {
      List<String> changed = new ArrayList<>();
      TreeSet<String> missing = new TreeSet<>(present);
      for (String line : there) {
        String address = address(line);
        if (!gone.contains(address)) {
          changed.add(line);
        }
        missing.remove(address);
      }
      String indent =
          there.stream()
              .filter(line -> !address(line).isEmpty())
              .findFirst()
              .map(line -> line.substring(0, line.indexOf(address(line))))
              .orElse("        ");
      missing.forEach(address -> changed.add(indent + address + "\n"));
      return changed;
    });
  }

  /// What a new host gets of it: its own name, addresses and interface, and a lower priority, so
  /// that the address stays where it is.
  ///
  /// @param interfaces the donor's, and the newcomer's in its place
  static String ofNewcomer(String text, Rewrite rewrite, UnaryOperator<String> interfaces) {
    String own = interfaces.apply(rewrite.apply(text));
    own = MASTER.matcher(own).replaceAll("$1BACKUP");
    return PRIORITY
        .matcher(own)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1) + Math.max(1, Integer.parseInt(found.group(2)) - 1)));
  }

  private String inPeers(UnaryOperator<List<String>> change) {
    StringBuilder text = new StringBuilder();
    List<String> block = new ArrayList<>();
    boolean inside = false;
    for (String line : lines) {
      String plain = line.stripTrailing();
      if (inside && END.matcher(plain).matches()) {
        change.apply(block).forEach(text::append);
        block.clear();
        inside = false;
      }
      if (inside) {
        block.add(line);
      } else {
        text.append(line);
      }
      inside = inside || PEERS.matcher(plain).matches();
    }
    block.forEach(text::append);
    return text.toString();
  }

  private static String address(String line) {
    return line.replaceFirst("[#!].*", "").strip().split("\\s+", 2)[0];
  }
}
