package io.kubegraft.plan.step;

import java.util.List;
import java.util.stream.Stream;

/// What a host is called and reached by; what must not remain of a donor on its newcomer.
///
/// @param names node name first, then every other name of the host
/// @param addresses the address that the node is known by first, then every other
/// @param providerId that its kubelet is to be given; empty for none
public record Identity(List<String> names, List<String> addresses, String providerId) {
  public Identity(List<String> names, List<String> addresses) {
    this(names, addresses, "");
  }

  public Identity {
    if (names.isEmpty() || addresses.isEmpty()) {
      throw new IllegalArgumentException("an identity needs a name and an address");
    }
    names = List.copyOf(names);
    addresses = List.copyOf(addresses);
  }

  /// The same host, where it is known by this address before all others.
  public Identity knownFirstBy(String address) {
    return new Identity(
        names,
        Stream.concat(Stream.of(address), addresses.stream()).distinct().toList(),
        providerId);
  }

  public String nodeName() {
    return names.getFirst();
  }

  public String address() {
    return addresses.getFirst();
  }
}
