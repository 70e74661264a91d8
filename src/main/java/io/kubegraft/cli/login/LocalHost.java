package io.kubegraft.cli.login;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.LoginVariable;
import io.kubegraft.plan.host.Addresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Makes sure that a host with `ansible_connection=local` is this machine. Otherwise an inventory
/// that was copied from a control plane would have kubegraft change the operator's workstation.
final class LocalHost {
  private LocalHost() {}

  static boolean is(Inventory inventory, String host) {
    return LoginVariable.CONNECTION
        .orConfigured(inventory, host)
        .filter(Set.of("local", "ansible.builtin.local", "ansible.legacy.local")::contains)
        .isPresent();
  }

  /// @param addresses as {@link Addresses#canonical} writes them
  record Machine(String hostname, Set<String> addresses) {
    static Machine current() {
      try {
        Path name = Path.of("/proc/sys/kernel/hostname");
        return new Machine(
            Files.exists(name) ? Files.readString(name).strip() : "",
            NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .map(it -> Addresses.canonical(it.getHostAddress().replaceFirst("%.*", "")))
                .collect(Collectors.toSet()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    boolean isNamed(String name) {
      return withoutDomain(name).equalsIgnoreCase(withoutDomain(hostname));
    }

    private static String withoutDomain(String name) {
      return name.replaceFirst("\\..*", "");
    }
  }

  /// The host's address decides or, if the inventory has none, its name.
  ///
  /// @throws InventoryException unless the host is this machine
  static void require(Inventory inventory, String host, Machine machine) {
    Optional<String> address =
        inventory
            .string(host, "ip")
            .or(() -> LoginVariable.ADDRESS.of(inventory, host).filter(Addresses::isOwn));
    if (!address
        .map(it -> machine.addresses().contains(Addresses.canonical(it)))
        .orElseGet(() -> host.equals("localhost") || machine.isNamed(host))) {
      throw LoginVariable.CONNECTION.wrong(
          inventory,
          host,
          address
              .map(it -> "is local, but this machine does not have its address " + it)
              .orElse("is local, but this machine is named " + machine.hostname()),
          "Run kubegraft on %s, or set ansible_connection=ssh for it. If this is that host, set ip to one of its own addresses."
              .formatted(host));
    }
    Optional<String> second =
        inventory.hosts().stream()
            .filter(other -> !other.equals(host) && !inventory.roles(other).isEmpty())
            .filter(other -> is(inventory, other))
            .findFirst();
    if (second.isPresent()) {
      throw LoginVariable.CONNECTION.wrong(
          inventory,
          host,
          "is local, and so is that of " + second.get() + ", but only one host can be this machine",
          "Set ansible_connection=local only for the host that kubegraft runs on.");
    }
  }
}
