package io.kubegraft.graft.trial;

import io.kubegraft.graft.trial.Probes.Pod;
import java.util.List;
import java.util.function.UnaryOperator;

/// Finds out why two pods don't reach each other: in which direction, by which protocol and port,
/// or from which size on.
///
/// @param from on a host that is opened
/// @param named a node's name with its address
record ClosedWay(Pod from, Pod to, UnaryOperator<String> named) {
  /// So many that the few datagrams of other trials don't count.
  private static final int DATAGRAMS = 60;

  /// @param seen what the failed attempt said
  String direction(String seen) {
    String overlay = PodPackets.of(from).overlay(to.address());
    if (to.party().host().isEmpty()) {
      return seen + "; " + way(overlay, "between %s and %s", from, to);
    }
    boolean there = arrives(from, to);
    boolean back = arrives(to, from);
    if (there && back) {
      return seen + "; UDP passes in both directions, so something filters TCP";
    }
    if (there) {
      return seen
          + "; "
          + way(PodPackets.of(to).overlay(from.address()), "from %s to %s", to, from)
          + "; the other direction is open";
    }
    return seen
        + "; "
        + (back
            ? way(overlay, "from %s to %s", from, to) + "; the other direction is open"
            : way(overlay, "between %s and %s, in both directions", from, to));
  }

  private String way(String overlay, String ends, Pod sender, Pod receiver) {
    String between =
        ends.formatted(named.apply(sender.party().node()), named.apply(receiver.party().node()));
    return switch (overlay) {
      case "none" -> "packets with pod addresses, routed without an overlay, are lost " + between;
      case "unrouted" ->
          "packets are lost %s: %s has only its default route for %s"
              .formatted(between, sender.party().node(), receiver.address());
      default -> "the pod network's " + overlay + " is blocked " + between;
    };
  }

  private static boolean arrives(Pod sender, Pod receiver) {
    long before = PodPackets.of(receiver).number("received");
    PodPackets.of(sender)
        .run(List.of(List.of("send", receiver.address(), String.valueOf(DATAGRAMS))));
    return PodPackets.of(receiver).number("received") - before >= DATAGRAMS / 2;
  }

  /// @param seen what the failed attempt said
  String size(String seen) {
    long largest = PodPackets.of(from).number("largest", to.address());
    return largest == 0
        ? seen + "; a small one gets no response either: UDP or ICMP is filtered"
        : "%s; the largest that arrives intact has %s bytes: an MTU on the path is too large or too small"
            .formatted(seen, largest);
  }
}
