package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.cluster.node.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What kubegraft has set on one host, or in the cluster's ConfigMaps. Nothing else is ever
/// reverted.
public record Ledger(List<Entry> entries) {
  public static final String PATH = "/var/lib/kubegraft/reconfigure/ledger.json";

  /// The change ID of edits that `--rollback` does not undo: its own, and a new node's.
  public static final String ROLLBACK = "";

  /// The latest edit of a key.
  ///
  /// @param change the same for all runs that apply one state of the inventory
  /// @param since when the key last left its original value, in seconds since 1970
  /// @param time of this edit
  public record Entry(Store store, Edit edit, String change, long since, long time) {
    /// Whether a live value is one that kubegraft wrote, and not a hand edit.
    public boolean owns(Optional<String> live) {
      return (edit.to().isMetBy(live) || edit.undo().isMetBy(live))
          && !edit.to().with(edit.original()).isMetBy(live);
    }
  }

  /// @throws IllegalArgumentException if it is damaged
  public static Ledger in(HostConfig config) {
    try {
      return new Ledger(
          Values.parse(config.files().getOrDefault(PATH, "[]"))
              .valueStream()
              .map(Ledger::entry)
              .toList());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(PATH + ": it is damaged, or from a newer kubegraft", e);
    }
  }

  private static Entry entry(JsonNode item) {
    Function<String, Optional<String>> text =
        name -> Optional.ofNullable(item.get(name)).map(JsonNode::asText);
    DesiredValue value =
        new DesiredValue(
            Subject.valueOf(item.path("subject").asText()),
            item.path("variable").asText(),
            item.path("key").asText(),
            text.apply("value"),
            item.path("secret").asBoolean());
    return new Entry(
        Store.valueOf(item.path("store").asText()),
        new Edit(value, text.apply("previous"), text.apply("original")),
        item.path("change").asText(),
        item.path("since").asLong(),
        item.path("time").asLong());
  }

  public Ledger with(Store store, List<Edit> edits, String change, long now) {
    List<Entry> all = new ArrayList<>(entries);
    for (Edit edit : edits) {
      Optional<Entry> old =
          all.stream()
              .filter(it -> it.store == store && it.edit.to().id().equals(edit.to().id()))
              .findFirst();
      old.ifPresent(all::remove);
      long since = old.filter(it -> it.owns(edit.from())).map(Entry::since).orElse(now);
      // A rollback keeps the change's ID and time, so that an interrupted one resumes with the same
      // change.
      all.add(
          change.equals(ROLLBACK)
              ? new Entry(
                  store,
                  new Edit(edit.to(), edit.to().value(), edit.original()),
                  old.map(Entry::change).orElse(ROLLBACK),
                  since,
                  old.map(Entry::time).orElse(0L))
              : new Entry(store, edit, change, since, now));
    }
    return new Ledger(all);
  }

  public String text() {
    ArrayNode items = Values.JSON.createArrayNode();
    for (Entry entry : entries) {
      DesiredValue value = entry.edit.to();
      ObjectNode item =
          items
              .addObject()
              .put("store", entry.store.name())
              .put("subject", value.subject().name())
              .put("variable", value.variable())
              .put("key", value.key())
              .put("secret", value.secret())
              .put("change", entry.change)
              .put("since", entry.since)
              .put("time", entry.time);
      value.value().ifPresent(it -> item.put("value", it));
      entry.edit.from().ifPresent(it -> item.put("previous", it));
      entry.edit.original().ifPresent(it -> item.put("original", it));
    }
    return items.toPrettyString() + "\n";
  }

  /// The edits that give a store the desired values, and revert those of ours that are no longer
  /// desired.
  public List<Edit> editsFor(Store store, ConfigFiles files, List<DesiredValue> desired) {
    Map<String, Edit> ours = new LinkedHashMap<>();
    entriesOf(store, files)
        .filter(it -> it.owns(files.get(it.edit.to())))
        .forEach(it -> ours.putIfAbsent(it.edit.to().id(), it.edit));
    Map<String, DesiredValue> wanted = new TreeMap<>();
    ours.forEach((id, edit) -> wanted.put(id, edit.to().with(edit.original())));
    // Other registries' files may depend on it by now, and it costs a restart.
    wanted.values().removeIf(value -> value.key().equals(ContainerdConfig.KEY));
    desired.stream().filter(files::holds).forEach(value -> wanted.put(value.id(), value));
    return wanted.values().stream()
        .filter(value -> !value.isMetBy(files.get(value)))
        .map(value -> {
          Edit earlier = ours.get(value.id());
          return earlier == null
              ? new Edit(value, files.get(value), files.get(value))
              : new Edit(
                  earlier.to().secret() ? earlier.to().with(value.value()) : value,
                  files.get(value),
                  earlier.original());
        })
        .toList();
  }

  /// The edits that undo a change, except where the value was edited since.
  public List<Edit> undo(Store store, ConfigFiles files, String change) {
    Map<String, Edit> edits = new TreeMap<>();
    entriesOf(store, files)
        .filter(it -> it.change.equals(change))
        .map(Entry::edit)
        .forEach(edit -> {
          Optional<String> live = files.get(edit.to());
          if (edit.to().isMetBy(live) && !edit.undo().isMetBy(live)) {
            edits.putIfAbsent(edit.to().id(), new Edit(edit.undo(), live, edit.original()));
          }
        });
    return List.copyOf(edits.values());
  }

  private Stream<Entry> entriesOf(Store store, ConfigFiles files) {
    return entries.stream().filter(it -> it.store == store && files.holds(it.edit.to()));
  }

  /// A node that joined after a change has copied its values, but not its record. Labels and taints
  /// are never copied.
  public Ledger inheriting(Collection<Entry> ofPeers, Node node) {
    Set<String> own =
        entries.stream().map(it -> it.store + it.edit.to().id()).collect(Collectors.toSet());
    return new Ledger(
        Stream.concat(
                entries.stream(),
                ofPeers.stream()
                    .filter(it -> it.edit.to().subject() != Subject.NODE)
                    .filter(it ->
                        it.since <= node.created().getEpochSecond()
                            && !own.contains(it.store + it.edit.to().id())))
            .toList());
  }

  public Ledger only(Predicate<DesiredValue> wanted) {
    return new Ledger(entries.stream().filter(it -> wanted.test(it.edit.to())).toList());
  }

  /// With one store's entries as an earlier ledger had them.
  public Ledger restoring(Store store, Ledger earlier) {
    return new Ledger(
        Stream.concat(
                entries.stream().filter(it -> it.store != store),
                earlier.entries.stream().filter(it -> it.store == store))
            .toList());
  }
}
