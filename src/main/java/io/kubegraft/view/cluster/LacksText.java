package io.kubegraft.view.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.host.HostItem;
import io.kubegraft.cluster.host.Lack;
import io.kubegraft.plan.node.ItemList;
import io.kubegraft.plan.step.Many;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Page;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What nodes lack beside their siblings, for `status --deep`.
final class LacksText {
  private LacksText() {}

  /// @param lacks by host; empty for one that did not tell
  static void show(Map<String, Optional<List<Lack>>> lacks, Page page, Look look) {
    if (lacks.isEmpty()) {
      return;
    }
    Map<String, List<String>> hosts = new LinkedHashMap<>();
    for (String host : Names.sorted(lacks.keySet())) {
      Optional<List<Lack>> own = lacks.getOrDefault(host, Optional.empty());
      if (own.filter(List::isEmpty).isEmpty()) {
        String what = own.map(LacksText::inWords).orElse("could not be compared");
        hosts.computeIfAbsent(what, _ -> new ArrayList<>()).add(host);
      }
    }
    page.fact(
        "Peers",
        Names.count(lacks.size(), "node")
            + " compared"
            + (hosts.isEmpty() ? "; none lacks what its peers have" : ""));
    hosts.forEach((what, names) -> page.problem(look.yellow("–"), Many.names(names) + ": " + what));
  }

  private static String inWords(List<Lack> lacks) {
    IntSummaryStatistics have = lacks.stream().mapToInt(Lack::have).summaryStatistics();
    return "lacks what is on %s%d of %d nodes of this kind:\n  %s"
        .formatted(
            have.getMin() == have.getMax() ? "" : "at least ",
            have.getMin(),
            lacks.getFirst().of(),
            String.join("\n  ", ItemList.whole(lacks.stream().map(Lack::item).toList())));
  }

  static void json(Map<String, Optional<List<Lack>>> lacks, ObjectNode hosts) {
    new TreeMap<>(lacks)
        .forEach((host, own) ->
            json(
                own.orElse(List.of()),
                hosts.putObject(host).put("compared", own.isPresent()).putArray("lacks")));
  }

  private static void json(List<Lack> lacks, ArrayNode array) {
    for (Lack lack : lacks) {
      HostItem item = lack.item();
      ObjectNode node = array.addObject().put("kind", word(item.kind())).put("name", item.name());
      if (item.kind() == HostItem.Kind.SETTING) {
        node.put("value", item.value());
      }
      if (!item.source().isEmpty()) {
        node.put("source", item.source());
      }
      item.caution().ifPresent(caution -> node.put("caution", word(caution)));
      node.put("have", lack.have()).put("of", lack.of());
    }
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
