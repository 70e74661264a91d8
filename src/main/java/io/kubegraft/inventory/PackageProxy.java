package io.kubegraft.inventory;

import java.util.Map;
import java.util.TreeMap;

/// The proxy behind which a host's package manager finds its repositories. Its address may have a
/// password in it, so it is no part of any plan.
///
/// @param variables `http_proxy`, `https_proxy` and `no_proxy`, as far as they are set
public record PackageProxy(Map<String, String> variables) {
  public static final PackageProxy NONE = new PackageProxy(Map.of());

  public PackageProxy {
    variables = Map.copyOf(variables);
  }

  /// Of any host of an inventory, with or without a role.
  public static PackageProxy of(Inventory inventory, String host) {
    return new HostSetupReader(inventory, host).proxy();
  }

  @Override
  public String toString() {
    Map<String, String> shown = new TreeMap<>(variables);
    shown.replaceAll((_, address) -> SecretText.maskLogin(address));
    return shown.toString();
  }
}
