package io.kubegraft.graft.copy;

import io.kubegraft.remote.Host;
import io.kubegraft.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Who has what newcomers need. At first that is their donor; each newcomer that has got all of it
/// serves others, so that the number of sources grows with every round.
///
/// A donor is in service: it serves one at a time, and nobody while a newcomer can.
final class Sources {
  /// How many a newcomer serves at once. A donor serves one, which then has all that it may send.
  static final int SERVED = 2;

  private static final long LOOK_MILLIS = 1000;

  private final CopyLimit limit;
  private final Map<String, List<Source>> byGoods = new HashMap<>();
  private final Set<Place> taken = new HashSet<>();

  /// By name. Whatever a donor sends shares its limit.
  private final Map<String, Source> donors = new HashMap<>();

  /// The goods of each who waits.
  private final List<String> waiting = new ArrayList<>();

  Sources(CopyLimit limit) {
    this.limit = limit;
  }

  /// One host that has it.
  private static final class Source {
    private final Host host;
    private final boolean donor;
    private int serving;
    private int failures;

    private Source(Host host, boolean donor) {
      this.host = host;
      this.donor = donor;
    }

    boolean isDonor() {
      return donor;
    }
  }

  /// A place with one of them, for one copy.
  final class Place implements AutoCloseable {
    private final Source source;
    private final long begin = Clock.SYSTEM.nanos();
    private long passed;

    private Place(Source source) {
      this.source = source;
      source.serving++;
      taken.add(this);
    }

    Host host() {
      return source.host;
    }

    boolean isDonor() {
      return source.donor;
    }

    /// Once may be the receiver's fault. After the second time in a row a newcomer isn't asked
    /// again.
    void served(boolean well) {
      synchronized (Sources.this) {
        source.failures = well ? 0 : source.failures + 1;
      }
    }

    /// @param bytes of this copy so far
    void passed(long bytes) {
      synchronized (Sources.this) {
        passed = bytes;
      }
    }

    private boolean isHardlyUsed() {
      return limit.isHardlyUsed(passed, Clock.SYSTEM.since(begin));
    }

    @Override
    public void close() {
      giveBack();
    }

    /// Also before the copy has ended: the receiver unpacks without its source.
    void giveBack() {
      synchronized (Sources.this) {
        if (taken.remove(this)) {
          source.serving--;
          Sources.this.notifyAll();
        }
      }
    }
  }

  /// Waits until one of those that have it has room.
  ///
  /// @param goods names what is copied
  synchronized Place borrow(String goods, Host donor, boolean fromDonor)
      throws InterruptedException {
    List<Source> all =
        byGoods.computeIfAbsent(
            goods,
            _ ->
                new ArrayList<>(
                    List.of(donors.computeIfAbsent(donor.name(), _ -> new Source(donor, true)))));
    while (true) {
      closeSlowPlaces();
      var free =
          all.stream()
              .filter(source -> source.donor || !fromDonor)
              .filter(source -> all.size() == 1 || !isOnlySourceOfAnother(source))
              .filter(source -> source.serving < (source.donor ? 1 : SERVED))
              .filter(source -> source.donor || source.failures < 2)
              .min(
                  Comparator.comparing(Source::isDonor).thenComparingInt(source -> source.serving));
      if (free.isPresent()) {
        return new Place(free.get());
      }
      waiting.add(goods);
      try {
        wait(LOOK_MILLIS);
      } finally {
        waiting.remove(goods);
      }
    }
  }

  /// That one goes first.
  private boolean isOnlySourceOfAnother(Source source) {
    return source.donor
        && waiting.stream().anyMatch(goods -> List.of(source).equals(byGoods.get(goods)));
  }

  /// Others need not wait for a copy that hardly goes on. It keeps what it has.
  private void closeSlowPlaces() {
    taken.stream().filter(Place::isHardlyUsed).toList().forEach(Place::close);
  }

  /// The newcomer gets no more requests for these goods; waits for the copies that it is sending.
  ///
  /// @param kind how the names of the goods begin
  synchronized void withdraw(String kind, Host host) throws InterruptedException {
    List<Source> gone = new ArrayList<>();
    byGoods.forEach((goods, all) -> {
      if (goods.startsWith(kind)) {
        all.stream()
            .filter(source -> !source.donor && source.host.name().equals(host.name()))
            .forEach(gone::add);
        all.removeAll(gone);
      }
    });
    while (gone.stream().anyMatch(source -> source.serving > 0)) {
      wait(LOOK_MILLIS);
      closeSlowPlaces();
    }
  }

  /// @param host has all of it now, looked at afterwards
  synchronized void add(String goods, Host host) {
    List<Source> all = byGoods.get(goods);
    if (all != null && all.stream().noneMatch(source -> source.host.name().equals(host.name()))) {
      all.add(new Source(host, false));
      notifyAll();
    }
  }
}
