package io.kubegraft.view.plan;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Part;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.view.text.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A plan folded for reading: its parts in order, and in each the hosts that get the same kinds of
/// steps together. Every form of the plan for people is made from this.
///
/// @param blocks in the order in which they are done
/// @param inWaves whether hosts that take turns do so several at once
/// @param rolls whether its drains or restarts of kubelets wait for each other
record PlanParts(Part part, List<Block> blocks, boolean inWaves, boolean rolls) {
  /// So many ways in which one step differs from host to host are told.
  private static final int WAYS = 4;

  private static final String ANY_HOST = "<host>";
  private static final Pattern WORD = Pattern.compile("[\\w-]+(?:\\.[\\w-]+)*");

  /// Hosts and their steps, one below the other.
  ///
  /// @param newcomers hosts that become what they are not yet, in counting order
  /// @param changed those that are part of the cluster
  /// @param leavers those that are taken out of it
  record Block(List<String> newcomers, List<String> changed, List<String> leavers, List<Row> rows) {
    List<String> hosts() {
      return Stream.of(newcomers, changed, leavers).flatMap(List::stream).toList();
    }
  }

  /// One step of all hosts of a block.
  ///
  /// @param number in the whole plan
  /// @param ways the step as it is for most hosts first, then where it is another
  /// @param untold hosts for which it differs once more
  record Row(int number, List<Way> ways, int untold) {}

  /// @param step of the first of its hosts
  /// @param mixed whether it names another host in the place of the one that the first names
  record Way(List<String> hosts, Step step, boolean mixed) {
    String told(String text) {
      return hosts.size() > 1 ? anyHost(text, step.host()) : text;
    }

    /// Whether only what it disrupts is another.
    boolean doesTheSame(Way other) {
      return generally(step).equals(generally(other.step));
    }

    private static String generally(Step step) {
      return anyHost(step.action().inWords(), step.host());
    }
  }

  /// Whether something is stopped for good on more than one host: that is never done at once.
  boolean stopsSeveral() {
    return blocks.stream()
            .flatMap(block -> block.rows().stream())
            .flatMap(row -> row.ways().stream())
            .filter(way -> way.step().disrupts() instanceof Disruption.Stops)
            .mapToInt(way -> way.hosts().size())
            .sum()
        > 1;
  }

  static List<PlanParts> of(Plan plan) {
    Set<String> newcomers = Set.copyOf(plan.newcomers());
    Set<String> leavers = Set.copyOf(plan.leavers());
    List<PlanParts> parts = new ArrayList<>();
    int number = 1;
    for (var part : plan.parts().entrySet()) {
      // One that takes its own place both comes and goes.
      Phase phase = part.getKey().phase();
      Set<String> coming = phase.removes() ? without(newcomers, leavers) : newcomers;
      Set<String> going = phase.removes() ? leavers : without(leavers, newcomers);
      List<Block> blocks = new ArrayList<>();
      for (List<List<Step>> rows :
          phase.sideBySide() ? sideBySide(part.getValue()) : oneByOne(part.getValue())) {
        List<Row> numbered = new ArrayList<>();
        for (List<Step> steps : rows) {
          numbered.add(row(number++, steps, plan.opens()));
        }
        List<String> hosts = hosts(rows.getFirst());
        blocks.add(
            new Block(
                hosts.stream().filter(coming::contains).toList(),
                hosts.stream()
                    .filter(host -> !coming.contains(host) && !going.contains(host))
                    .toList(),
                hosts.stream().filter(going::contains).toList(),
                numbered));
      }
      parts.add(
          new PlanParts(
              part.getKey(),
              blocks,
              phase.inTurn() && sharesTurns(part.getValue()),
              rolls(part.getValue())));
    }
    return parts;
  }

  private static boolean rolls(List<Step> steps) {
    List<Step> rolled =
        steps.stream()
            .filter(it ->
                it.drains()
                    || it.restartsKubelet()
                    || it.action().has(Effect.ChangesSettings.class))
            .toList();
    Set<String> ids = rolled.stream().map(Step::id).collect(Collectors.toSet());
    return rolled.stream().flatMap(it -> it.after().stream()).anyMatch(ids::contains);
  }

  /// Hosts of one wave wait for the same steps.
  private static boolean sharesTurns(List<Step> steps) {
    return steps.stream().map(Step::after).distinct().count() < steps.size();
  }

  private static Set<String> without(Set<String> hosts, Set<String> others) {
    return hosts.stream().filter(host -> !others.contains(host)).collect(Collectors.toSet());
  }

  private static List<String> hosts(List<Step> steps) {
    return Names.sorted(steps.stream().map(Step::host).toList());
  }

  /// Hosts that get the same kinds of steps, row by row.
  private static List<List<List<Step>>> sideBySide(List<Step> steps) {
    Map<String, List<Step>> ofHosts = new LinkedHashMap<>();
    steps.forEach(step -> ofHosts.computeIfAbsent(step.host(), _ -> new ArrayList<>()).add(step));
    Map<String, List<List<Step>>> alike = new LinkedHashMap<>();
    ofHosts
        .values()
        .forEach(own ->
            alike
                .computeIfAbsent(
                    String.join(" ", own.stream().map(step -> step.action().kind()).toList()),
                    _ -> new ArrayList<>())
                .add(own));
    return alike.values().stream().map(PlanParts::turned).toList();
  }

  private static List<List<Step>> turned(List<List<Step>> ofHosts) {
    List<List<Step>> rows = new ArrayList<>();
    for (int i = 0; i < ofHosts.getFirst().size(); i++) {
      int place = i;
      rows.add(ofHosts.stream().map(own -> own.get(place)).toList());
    }
    return rows;
  }

  /// In the order of the plan. Steps of one kind that don't wait for each other are one row, and
  /// rows of the same hosts one block.
  private static List<List<List<Step>>> oneByOne(List<Step> steps) {
    List<List<List<Step>>> blocks = new ArrayList<>();
    List<Step> row = new ArrayList<>();
    for (Step step : steps) {
      if (!row.isEmpty() && !together(row, step)) {
        add(blocks, row);
        row = new ArrayList<>();
      }
      row.add(step);
    }
    add(blocks, row);
    return blocks;
  }

  private static boolean together(List<Step> row, Step next) {
    return row.getLast().action().kind().equals(next.action().kind())
        && row.stream().noneMatch(before -> next.after().contains(before.id()));
  }

  private static void add(List<List<List<Step>>> blocks, List<Step> row) {
    if (blocks.isEmpty() || !hosts(blocks.getLast().getFirst()).equals(hosts(row))) {
      blocks.add(new ArrayList<>());
    }
    blocks.getLast().add(row);
  }

  private static Row row(int number, List<Step> steps, Set<String> names) {
    List<Way> ways = ways(steps, step -> anyHost(shape(step), step.host()), false);
    if (ways.size() > WAYS) {
      ways = ways(steps, step -> anyOf(shape(step), names), true);
    }
    int untold = ways.stream().skip(WAYS).mapToInt(way -> way.hosts().size()).sum();
    return new Row(number, ways.stream().limit(WAYS).toList(), untold);
  }

  private static List<Way> ways(List<Step> steps, Function<Step, String> shape, boolean mixed) {
    Map<String, List<Step>> alike = new LinkedHashMap<>();
    steps.stream()
        .sorted((left, right) -> Names.COUNTED.compare(left.host(), right.host()))
        .forEach(
            step -> alike.computeIfAbsent(shape.apply(step), _ -> new ArrayList<>()).add(step));
    return alike.values().stream()
        .sorted((left, right) -> Integer.compare(right.size(), left.size()))
        .map(same ->
            new Way(
                hosts(same),
                same.getFirst(),
                mixed
                    && same.stream()
                            .map(step -> anyHost(shape(step), step.host()))
                            .distinct()
                            .limit(2)
                            .count()
                        > 1))
        .toList();
  }

  private static String shape(Step step) {
    return String.join("\n", step.action().inWords(), step.disrupts().toString());
  }

  /// Also within a longer name (`member-k8s-node2`): what is told of several hosts is true of each.
  private static String anyHost(String text, String host) {
    return Pattern.compile("(?<!\\w)" + Pattern.quote(host) + "(?![\\w-])")
        .matcher(text)
        .replaceAll(Matcher.quoteReplacement(ANY_HOST));
  }

  private static String anyOf(String text, Set<String> names) {
    return WORD.matcher(text)
        .replaceAll(word ->
            Matcher.quoteReplacement(names.contains(word.group()) ? ANY_HOST : word.group()));
  }

  /// Whether another way has a reason of its own, not the same with other names in it.
  static Optional<String> why(Way way, Way first, Set<String> names) {
    return anyOf(way.step().why(), names).equals(anyOf(first.step().why(), names))
        ? Optional.empty()
        : Optional.of(way.step().why());
  }
}
