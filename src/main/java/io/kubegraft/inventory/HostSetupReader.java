package io.kubegraft.inventory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the [HostSetup] of one host. A variable of Kubespray's that can't be used stops nothing,
/// and is named; a wrong one of kubegraft's own is an error.
final class HostSetupReader {
  private static final String SYSCTLS = "additional_sysctl";
  private static final String PACKAGES = "kubegraft_extra_packages";

  /// No dash at its end: apt-get takes `name-` as "remove this package".
  private static final Pattern PACKAGE =
      Pattern.compile("(?!.*\\.(?:deb|rpm)$)[A-Za-z0-9][A-Za-z0-9+._-]*(?<!-)");

  private static final Pattern KEY = Pattern.compile("\\w[\\w-]*(?:\\.[\\w-]+)+");
  private static final Pattern ONE_LINE = Pattern.compile("[\\x20-\\x7e]+");

  private final Inventory inventory;
  private final String host;
  private final List<String> unusable = new ArrayList<>();

  HostSetupReader(Inventory inventory, String host) {
    this.inventory = inventory;
    this.host = host;
  }

  HostSetup read() {
    return new HostSetup(
        sysctls(),
        packages(),
        ExtraFilesVariable.of(inventory, host),
        flag("override_system_hostname", true),
        flag("disable_fapolicyd", true),
        flag("ntp_enabled", false),
        proxy(),
        unusable);
  }

  private boolean flag(String variable, boolean byDefault) {
    return usable(variable, () -> inventory.bool(host, variable)).orElse(byDefault);
  }

  private <T> Optional<T> usable(String variable, Supplier<Optional<T>> value) {
    try {
      return value.get();
    } catch (InventoryException e) {
      unusable(variable, "its value can't be read");
      return Optional.empty();
    }
  }

  private void unusable(String variable, String why) {
    unusable.add(
        "%s (%s): %s"
            .formatted(
                variable, inventory.origin(host, variable).orElse(inventory.origin(host)), why));
  }

  private List<String> packages() {
    Optional<Object> value = inventory.value(host, PACKAGES);
    if (value.isEmpty()) {
      return List.of();
    }
    String form = "Write a list of names: " + PACKAGES + ": [nfs-common, open-iscsi]";
    String ini = " (in an INI file: " + PACKAGES + "=\"['nfs-common']\" on a host's line).";
    if (!(value.get() instanceof List<?> names)) {
      throw inventory.wrong(
          host, PACKAGES, "must be a list, not " + PyText.str(value.get()), form + ini);
    }
    for (Object name : names) {
      if (!(name instanceof String text && PACKAGE.matcher(text).matches())) {
        throw inventory.wrong(
            host,
            PACKAGES,
            "has `" + PyText.str(name) + "`, which is not the name of a package",
            form + "; one name per entry, without version, path or pattern.");
      }
    }
    return names.stream().map(PyText::str).distinct().sorted().toList();
  }

  private Map<String, Optional<String>> sysctls() {
    Map<String, Optional<String>> sysctls = new HashMap<>();
    for (Object entry : entries()) {
      if (!(entry instanceof Map<?, ?> fields
          && fields.get("name") instanceof String name
          && fields.containsKey("value"))) {
        unusable(SYSCTLS, "an entry is not {name: KEY, value: VALUE}");
        continue;
      }
      // With slashes between its parts, a dot in a key is part of an interface's name.
      String key = name.contains(".") ? name.strip() : name.strip().replace('/', '.');
      if (KEY.matcher(key).matches()) {
        sysctls.put(key, Optional.ofNullable(fields.get("value")).flatMap(HostSetupReader::value));
      } else {
        unusable(SYSCTLS, "`" + name.replaceAll("\\p{Cc}", "?") + "` is not a plain key");
      }
    }
    return sysctls;
  }

  /// As they are written where one value is left to Ansible: the others count all the same.
  private List<?> entries() {
    try {
      return inventory.list(host, SYSCTLS).orElse(List.of());
    } catch (InventoryException e) {
      Located written = inventory.merged(host).get(SYSCTLS);
      if (written != null && written.value() instanceof List<?> entries) {
        return entries;
      }
      unusable(SYSCTLS, "its value can't be read as a list");
      return List.of();
    }
  }

  /// Ansible's module writes 1 and 0 for what it takes as true and false.
  private static Optional<String> value(Object written) {
    if (!(written instanceof String || written instanceof Number || written instanceof Boolean)) {
      return Optional.empty();
    }
    String text = PyText.str(written).strip().replaceAll("\\s+", " ");
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "y", "t" -> Optional.of("1");
      case "false", "no", "off", "n", "f" -> Optional.of("0");
      default ->
          Optional.of(text)
              .filter(it -> ONE_LINE.matcher(it).matches())
              .filter(it -> !it.contains("{{") && !it.contains("{%"));
    };
  }

  /// Kubespray gives `http_proxy` to dnf for all repositories, and apt falls back on it, too.
  PackageProxy proxy() {
    if (flag("skip_http_proxy_on_os_packages", false)) {
      return PackageProxy.NONE;
    }
    Map<String, String> variables = new HashMap<>();
    Optional<String> http = text("http_proxy");
    http.ifPresent(address -> variables.put("http_proxy", address));
    text("https_proxy").or(() -> http).ifPresent(address -> variables.put("https_proxy", address));
    if (variables.isEmpty()) {
      return PackageProxy.NONE;
    }
    String direct =
        Stream.of("no_proxy", "additional_no_proxy")
            .flatMap(variable -> text(variable).stream())
            .collect(Collectors.joining(","));
    if (!direct.isEmpty()) {
      variables.put("no_proxy", direct);
    }
    return new PackageProxy(variables);
  }

  private Optional<String> text(String variable) {
    return usable(variable, () -> inventory.string(host, variable))
        .map(String::strip)
        .filter(text -> !text.isEmpty());
  }
}
