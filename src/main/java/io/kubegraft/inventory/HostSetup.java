package io.kubegraft.inventory;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the inventory says of a host's operating system.
///
/// @param sysctls `additional_sysctl`; a value is empty where only Ansible could tell it
/// @param packages `kubegraft_extra_packages`
/// @param files `kubegraft_extra_files`
/// @param setsHostname `override_system_hostname`
/// @param stopsFapolicyd `disable_fapolicyd`
/// @param ntp `ntp_enabled`
/// @param unusable what is set and can't be used, each with its place and the reason
public record HostSetup(
    Map<String, Optional<String>> sysctls,
    List<String> packages,
    List<String> files,
    boolean setsHostname,
    boolean stopsFapolicyd,
    boolean ntp,
    PackageProxy proxy,
    List<String> unusable) {
  /// Kubespray's defaults.
  public static final HostSetup DEFAULT =
      new HostSetup(
          Map.of(), List.of(), List.of(), true, true, false, PackageProxy.NONE, List.of());

  public HostSetup {
    sysctls = Map.copyOf(sysctls);
    packages = List.copyOf(packages);
    files = List.copyOf(files);
    unusable = List.copyOf(unusable);
  }
}
