package io.kubegraft.observe.host;

import io.kubegraft.cluster.ApiFront;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// What `front.sh` prints, one fact a line.
final class FrontLines {

  private final Set<String> parts = new TreeSet<>();
  private final Set<String> packages = new TreeSet<>();
  private final List<String> servers = new ArrayList<>();
  private final List<String> addresses = new ArrayList<>();
  private final List<String> peers = new ArrayList<>();
  private final List<String> held = new ArrayList<>();

  static ApiFront in(List<String> lines) {
    FrontLines found = new FrontLines();
    lines.forEach(found::add);
    return new ApiFront(
        found.parts, found.packages, found.servers, found.addresses, found.peers, found.held);
  }

  private void add(String line) {
    String[] words = line.split(" ", 2);
    if (words.length < 2) {
      return;
    }
    switch (words[0]) {
      case "front" -> parts.add(words[1]);
      case "frontpackage" -> packages.add(words[1]);
      case "balances" -> servers.add(words[1]);
      case "virtual" -> addresses.add(words[1]);
      case "vrrppeer" -> peers.add(words[1]);
      case "held" -> held.add(words[1]);
      default -> {}
    }
  }
}
