package io.kubegraft.settings;

import java.util.Optional;

/// The value that one key should have.
///
/// @param variable the inventory variable that asks for it
/// @param key as its [ConfigDocument] spells it; an absolute path stands for that whole file
/// @param value empty if the key must be absent
/// @param secret whether no value of it may be shown
public record DesiredValue(
    Subject subject, String variable, String key, Optional<String> value, boolean secret) {
  /// The same for every value of its key.
  public String id() {
    return subject + " " + key;
  }

  public boolean isFile() {
    return key.startsWith("/");
  }

  DesiredValue with(Optional<String> other) {
    return new DesiredValue(subject, variable, key, other, secret);
  }

  /// An absent key meets a value that is the component's default.
  public boolean isMetBy(Optional<String> written) {
    Optional<String> live =
        value.isEmpty() || written.equals(value) ? written : Defaults.effective(this, written);
    if (live.equals(value) || live.isEmpty() || value.isEmpty()) {
      return live.equals(value);
    }
    String one = value.get();
    String other = live.get();
    try {
      return switch (subject) {
        case NODE -> false;
        case KUBELET, KUBE_PROXY -> Values.same(Values.parse(one), Values.parse(other));
        case MIRRORS ->
            key.equals(ContainerdConfig.KEY)
                || RegistryHosts.of(key, one).equals(RegistryHosts.of(key, other));
        default ->
            isFile()
                ? new YamlEditor(one).get("").equals(new YamlEditor(other).get(""))
                : Values.canonical(one).equals(Values.canonical(other));
      };
    } catch (IllegalArgumentException _) {
      return one.strip().equals(other.strip());
    }
  }

  /// One of its values, for a plan or a message.
  public String show(Optional<String> text) {
    if (text.isEmpty()) {
      return "(unset)";
    }
    if (subject == Subject.MIRRORS && !key.equals(ContainerdConfig.KEY)) {
      return RegistryHosts.describe(key, text.get());
    }
    if (isFile()) {
      return "(%d lines, checksum %08x)"
          .formatted(text.get().lines().count(), text.get().hashCode());
    }
    return secret ? "(hidden)" : text.get().isEmpty() ? "\"\"" : withoutLogins(text.get());
  }

  static String withoutLogins(String text) {
    return text.replaceAll("://[^/\\s]*@", "://***@");
  }

  @Override
  public String toString() {
    return key + "=" + show(value);
  }
}
