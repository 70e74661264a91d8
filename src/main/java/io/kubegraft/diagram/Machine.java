package io.kubegraft.diagram;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One machine of a diagram.
///
/// @param host its inventory name, as the steps of a plan name it; the node's name where the
///   inventory doesn't have it
/// @param version of its kubelet, such as `v1.35.4`; empty if it has none or that is not known
/// @param status how it is, in a few words: `Ready`, `NotReady: Kubelet stopped …`
/// @param parts what it does, in the order of {@link Part.Kind}
public record Machine(
    String host,
    Optional<String> address,
    String version,
    State state,
    String status,
    List<Part> parts) {
  public Machine {
    parts = parts.stream().sorted(Comparator.comparing(Part::kind)).toList();
  }

  public boolean is(Part.Kind kind) {
    return parts.stream().anyMatch(part -> part.kind() == kind);
  }

  /// Whether it is drawn among the control planes and etcd members, and not among the workers.
  public boolean isCore() {
    return parts.stream().anyMatch(part -> part.kind() != Part.Kind.WORKER);
  }

  /// Whether it, or a part of it, doesn't work.
  public boolean isIll() {
    return Stream.concat(Stream.of(state), parts.stream().map(Part::state))
        .anyMatch(each -> each == State.FAILED || each == State.OFF);
  }

  /// The same machine, no healthier than what it does: one that is up while its etcd is not has
  /// failed.
  ///
  /// @param troubles why parts of it don't work
  Machine with(List<String> troubles) {
    return new Machine(
        host,
        address,
        version,
        state == State.SERVING && isIll() ? State.FAILED : state,
        Stream.concat(Stream.of(status), troubles.stream()).collect(Collectors.joining("; ")),
        parts);
  }

  /// The same machine with more to do. A learner that gets a vote is no learner any more.
  Machine and(List<Part> more) {
    return new Machine(
        host,
        address,
        version,
        state,
        status,
        Stream.concat(
                parts.stream()
                    .filter(part ->
                        part.kind() != Part.Kind.ETCD_LEARNER
                            || more.stream().noneMatch(it -> it.kind().isEtcd())),
                more.stream())
            .toList());
  }

  /// The same machine with another kubelet.
  public Machine at(String other) {
    return new Machine(host, address, other, state, status, parts);
  }

  /// The same machine, which is to leave etcd and to stay a node.
  Machine leavingEtcd() {
    return new Machine(
        host,
        address,
        version,
        state,
        status,
        parts.stream()
            .map(part -> part.kind().isEtcd() ? new Part(part.kind(), State.LEAVING) : part)
            .toList());
  }

  /// The same machine in another state. What of it was to be added or was being added follows.
  public Machine with(State other) {
    return new Machine(
        host,
        address,
        version,
        other,
        other.word(),
        parts.stream()
            .map(part ->
                part.state() == State.PLANNED || part.state() == State.WORKING
                    ? new Part(part.kind(), other)
                    : part)
            .toList());
  }
}
