package io.kubegraft.run;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.Comparison;
import io.kubegraft.cluster.host.HostItem;
import io.kubegraft.cluster.host.Lack;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.host.ContentsProbe;
import io.kubegraft.plan.host.Kernel;
import io.kubegraft.plan.node.Siblings;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.step.Identity;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Compares hosts with their siblings. For a plan the siblings are read while the donors are, and
/// one that doesn't answer stops nothing.
public final class SiblingSurvey {
  /// A host from which nothing at all has come for so long is off.
  private static final Duration SILENCE = Duration.ofSeconds(1);

  /// A sibling may take twice as long as the donors did, and this.
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final long LOOK_MILLIS = 50;

  private final Fleet fleet;
  private final List<Siblings.Group> groups;
  private final Map<String, FutureTask<List<HostItem>>> reading = new HashMap<>();
  private final long begun = System.nanoTime();

  /// Begins to read the siblings.
  public SiblingSurvey(Fleet fleet, List<Siblings.Group> groups, ClusterState state) {
    this.fleet = fleet;
    this.groups = groups;
    groups.stream()
        .flatMap(group -> group.siblings().stream())
        .forEach(sibling ->
            reading.computeIfAbsent(
                sibling.name(),
                name -> {
                  var task = new FutureTask<>(() -> read(fleet.host(name), sibling, state));
                  Thread.ofVirtual().name("kubegraft-sibling").start(task);
                  return task;
                }));
  }

  /// By newcomer.
  public Map<String, Comparison> finish(int forks) {
    long now = System.nanoTime();
    long end = now + (now - begun) + PATIENCE.toNanos();
    Map<String, Comparison> comparisons = new TreeMap<>();
    for (Siblings.Group group : groups) {
      List<String> asked = group.siblings().stream().map(HostSpec::name).toList();
      Map<String, List<HostItem>> told = new LinkedHashMap<>();
      asked.forEach(name -> await(name, end).ifPresent(items -> told.put(name, items)));
      List<HostItem> agreed = Siblings.agreed(List.copyOf(told.values()));
      Map<String, List<HostItem>> lacking =
          told.isEmpty()
              ? Map.of()
              : done(fleet.each(group.newcomers(), forks, host -> lacking(host, agreed)));
      for (String newcomer : group.newcomers()) {
        comparisons.put(
            newcomer,
            new Comparison(
                asked, List.copyOf(told.keySet()), Optional.ofNullable(lacking.get(newcomer))));
      }
    }
    return comparisons;
  }

  private Optional<List<HostItem>> await(String sibling, long end) {
    FutureTask<List<HostItem>> task = Objects.requireNonNull(reading.get(sibling));
    do {
      try {
        return Optional.of(task.get(LOOK_MILLIS, TimeUnit.MILLISECONDS));
      } catch (TimeoutException _) {
        // Still at work, or off.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      } catch (ExecutionException e) {
        if (e.getCause() instanceof RemoteException) {
          break;
        }
        throw new IllegalStateException(e.getCause());
      }
    } while (System.nanoTime() < end && !fleet.silent(sibling, SILENCE));
    return Optional.empty();
  }

  /// What nodes in service lack beside their siblings.
  ///
  /// @return by host, of those that have siblings; empty for one that did not tell
  public static Map<String, Optional<List<Lack>>> inService(
      Fleet fleet, Collection<HostSpec> hosts, ClusterState state, int forks) {
    Map<String, Optional<List<Lack>>> lacks = new TreeMap<>();
    for (List<HostSpec> siblings : Siblings.inService(hosts, state)) {
      Map<String, HostSpec> byName = new TreeMap<>();
      siblings.forEach(host -> byName.put(host.name(), host));
      Map<String, List<Lack>> differences =
          Siblings.differences(
              done(
                  fleet.each(
                      List.copyOf(byName.keySet()),
                      forks,
                      host -> read(host, Objects.requireNonNull(byName.get(host.name())), state))));
      Map<String, List<Lack>> found =
          done(
              fleet.each(
                  List.copyOf(differences.keySet()),
                  forks,
                  host -> confirmed(host, differences.getOrDefault(host.name(), List.of()))));
      byName.keySet().forEach(name -> lacks.put(name, Optional.ofNullable(found.get(name))));
    }
    return lacks;
  }

  /// A host may have a file from a package, or with other content, and a setting from elsewhere.
  private static List<Lack> confirmed(Host host, List<Lack> differences) {
    Set<HostItem> lacking =
        Set.copyOf(lacking(host, differences.stream().map(Lack::item).toList()));
    return differences.stream().filter(lack -> lacking.contains(lack.item())).toList();
  }

  private static List<HostItem> read(Host host, HostSpec spec, ClusterState state) {
    Identity own = HostIdentities.ofDonor(spec, state);
    return ContentsProbe.read(
        host, Stream.concat(own.names().stream(), own.addresses().stream()).toList());
  }

  private static List<HostItem> lacking(Host host, List<HostItem> items) {
    if (items.isEmpty()) {
      return items;
    }
    ContentsProbe.Found found = ContentsProbe.find(host, items);
    List<HostItem> lacking = new ArrayList<>(found.absent());
    lacking.removeIf(item ->
        item.kind() == HostItem.Kind.SETTING
            && Kernel.same(item.name(), found.live().getOrDefault(item.name(), ""), item.value()));
    return lacking;
  }

  private static <T> Map<String, T> done(Map<String, Fleet.Outcome<T>> outcomes) {
    Map<String, T> values = new TreeMap<>();
    outcomes.forEach((name, outcome) -> {
      if (outcome instanceof Fleet.Outcome.Done<T>(T value)) {
        values.put(name, value);
      }
    });
    return values;
  }
}
