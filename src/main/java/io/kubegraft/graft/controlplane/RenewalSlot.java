package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives a new control plane's renewal timer a time that no other control plane has. Kubespray's
/// script restarts the control plane at each run, and the timer was copied from the donor.
public record RenewalSlot(Host host, List<Host> others) implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int SLOT_MINUTES = 10;
  private static final int SLOTS = 24 * 60 / SLOT_MINUTES;
  private static final Pattern TIME =
      Pattern.compile("(?m)^(OnCalendar=.* )([01]\\d|2[0-3]):([0-5]\\d)((?::\\d\\d)?(?: \\S+)?)$");

  @Override
  public String act(Progress progress) {
    ManagedFile file = new ManagedFile(host, ControlPlaneAction.RenewalSlot.TIMER, Code.NODE_FILE);
    String own = file.text();
    // A random delay spreads the hosts already, unless it is derived from the same machine ID.
    boolean random = own.contains("RandomizedDelaySec=");
    Optional<String> id = host.readText("/etc/machine-id");
    List<String> taken =
        others.stream()
            .filter(other -> !random || other.readText("/etc/machine-id").equals(id))
            .flatMap(other -> other.readText(ControlPlaneAction.RenewalSlot.TIMER).stream())
            .toList();
    Optional<String> moved = inFreeSlot(own, taken);
    if (moved.isEmpty()) {
      return Step.withNotes(
          "not changed",
          List.of(
              "its OnCalendar was not understood; set a time at which no other control plane renews"));
    }
    if (moved.get().equals(own) && !file.isLoadDue()) {
      return "no other control plane renews at the same time";
    }
    file.change(
        moved.get(),
        () ->
            host.must(
                "systemctl daemon-reload && systemctl try-restart k8s-certs-renew.timer", LIMIT));
    return "moved to a free slot";
  }

  /// @return empty if it may collide, and its time can't be read
  static Optional<String> inFreeSlot(String timer, List<String> others) {
    Matcher time = TIME.matcher(timer);
    if (!time.find()) {
      return Optional.of(timer).filter(_ -> others.isEmpty());
    }
    Set<String> taken =
        others.stream()
            .flatMap(text -> TIME.matcher(text).results())
            .map(it -> it.group(2) + ":" + it.group(3))
            .collect(Collectors.toSet());
    LocalTime start = LocalTime.parse(time.group(2) + ":" + time.group(3));
    return Stream.iterate(start, it -> it.plusMinutes(SLOT_MINUTES))
        .limit(SLOTS)
        .map(LocalTime::toString)
        .filter(it -> !taken.contains(it))
        .findFirst()
        .map(free -> time.replaceFirst("$1" + free + "$4"));
  }

  /// The step reads the other hosts' timers, and writes its own atomically.
  @Override
  public void verify(Progress progress) {}
}
