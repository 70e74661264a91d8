package io.kubegraft.inventory;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The hosts that one host entry of an inventory stands for, and the port it gives them.
record HostNames(List<String> names, Optional<Integer> port) {
  static final String MEND =
      "Ranges are [01:20], [a:f] or [0:10:2], a port comes after a colon, IPv6 with a port is"
          + " [2001:db8::1]:22.";

  /// What stands in no name: it was meant to end one, or came along from a table or a web page.
  private static final Pattern NO_NAME = Pattern.compile("[\\s=<>\"'`&*]");

  /// @throws IllegalArgumentException when the entry is malformed; the message says how
  static HostNames of(String entry) {
    Matcher sign = NO_NAME.matcher(entry);
    if (sign.find()) {
      throw new IllegalArgumentException(
          (sign.group().isBlank() ? "a blank" : sign.group())
              + " is not allowed in it; separate the name from what follows with a space outside quotes");
    }
    Optional<Address> address = Address.parse(entry);
    String host = address.map(Address::host).orElse(entry);
    Optional<Integer> port = address.flatMap(Address::port);
    if (entry.strip().endsWith(":") && port.isEmpty()) {
      throw new IllegalArgumentException("the port after the colon is missing");
    }
    List<String> names = HostRange.expand(host);
    if (names.contains("---")) {
      throw new IllegalArgumentException("--- starts a YAML file, but this file is read as INI");
    }
    return new HostNames(names, port);
  }
}
