package io.kubegraft.inventory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// What the operator's ansible.cfg and environment say of logins and of inventory folders. The file
/// is the one that Ansible would read, and only that: `ANSIBLE_CONFIG`, `ansible.cfg` in the
/// current folder unless anybody may write there, `~/.ansible.cfg`, `/etc/ansible/ansible.cfg`.
public final class AnsibleConfig {
  private static final Pattern SECTION = Pattern.compile("\\[(.+)\\]\\s*(?:[#;].*)?");
  private static final Pattern OPTION = Pattern.compile("([^=:\\s][^=:]*?)\\s*[=:]\\s*(.*)");

  /// What can be said of SSH alone, too.
  private static final Set<Setting> OF_SSH = EnumSet.of(Setting.HOST_KEY_CHECKING, Setting.TIMEOUT);

  private static final Set<Setting> PATHS =
      EnumSet.of(
          Setting.PRIVATE_KEY_FILE, Setting.CONNECTION_PASSWORD_FILE, Setting.BECOME_PASSWORD_FILE);

  private final Map<Setting, Located> values;
  private final List<String> notes;

  private AnsibleConfig(Map<Setting, Located> values, List<String> notes) {
    this.values = values;
    this.notes = List.copyOf(notes);
  }

  /// The settings that are read, each by the place where it stands and by its variable in the
  /// environment, which wins.
  public enum Setting {
    REMOTE_USER("defaults", "remote_user", "ANSIBLE_REMOTE_USER"),
    REMOTE_PORT("defaults", "remote_port", "ANSIBLE_REMOTE_PORT"),
    PRIVATE_KEY_FILE("defaults", "private_key_file", "ANSIBLE_PRIVATE_KEY_FILE"),
    HOST_KEY_CHECKING("defaults", "host_key_checking", "ANSIBLE_HOST_KEY_CHECKING"),
    TIMEOUT("defaults", "timeout", "ANSIBLE_TIMEOUT"),
    CONNECTION_PASSWORD_FILE(
        "defaults", "connection_password_file", "ANSIBLE_CONNECTION_PASSWORD_FILE"),
    BECOME_PASSWORD_FILE("defaults", "become_password_file", "ANSIBLE_BECOME_PASSWORD_FILE"),
    TRANSPORT("defaults", "transport", "ANSIBLE_TRANSPORT"),
    SSH_ARGS("ssh_connection", "ssh_args", "ANSIBLE_SSH_ARGS"),
    SSH_COMMON_ARGS("ssh_connection", "ssh_common_args", "ANSIBLE_SSH_COMMON_ARGS"),
    SSH_EXTRA_ARGS("ssh_connection", "ssh_extra_args", "ANSIBLE_SSH_EXTRA_ARGS"),
    SSH_EXECUTABLE("ssh_connection", "ssh_executable", "ANSIBLE_SSH_EXECUTABLE"),
    BECOME("privilege_escalation", "become", "ANSIBLE_BECOME"),
    BECOME_METHOD("privilege_escalation", "become_method", "ANSIBLE_BECOME_METHOD"),
    BECOME_USER("privilege_escalation", "become_user", "ANSIBLE_BECOME_USER"),
    BECOME_EXECUTABLE("privilege_escalation", "become_exe", "ANSIBLE_BECOME_EXE"),
    VAULT_PASSWORD_FILE("defaults", "vault_password_file", "ANSIBLE_VAULT_PASSWORD_FILE"),
    VAULT_IDENTITIES("defaults", "vault_identity_list", "ANSIBLE_VAULT_IDENTITY_LIST"),
    VARIABLE_PLUGINS("defaults", "vars_plugins_enabled", "ANSIBLE_VARS_ENABLED"),
    IGNORED_EXTENSIONS("inventory", "ignore_extensions", "ANSIBLE_INVENTORY_IGNORE"),
    IGNORED_PATTERNS("inventory", "ignore_patterns", "ANSIBLE_INVENTORY_IGNORE_REGEX");

    private final String section;
    private final String key;
    private final String variable;

    Setting(String section, String key, String variable) {
      this.section = section;
      this.key = key;
      this.variable = variable;
    }

    public String variable() {
      return variable;
    }

    private boolean isAt(String otherSection, String otherKey) {
      return (section.equals(otherSection) && key.equals(otherKey))
          || (section.equals("inventory")
              && otherSection.equals("defaults")
              && otherKey.equals("inventory_" + key))
          || isOfSsh(otherSection, otherKey);
    }

    /// Whether it is the stronger name that some settings have for SSH alone.
    private boolean isOfSsh(String otherSection, String otherKey) {
      return OF_SSH.contains(this) && otherSection.equals("ssh_connection") && otherKey.equals(key);
    }

    /// Its names in the environment, the strongest first.
    private List<String> variables() {
      return OF_SSH.contains(this)
          ? List.of(variable.replace("ANSIBLE_", "ANSIBLE_SSH_"), variable)
          : List.of(variable);
    }
  }

  /// Where there is none.
  static AnsibleConfig none() {
    return new AnsibleConfig(Map.of(), List.of());
  }

  /// @param folder the current one
  /// @throws InventoryException when the file that Ansible would read is malformed
  public static AnsibleConfig read(Map<String, String> environment, Path folder, Path home) {
    List<String> notes = new ArrayList<>();
    Map<Setting, Located> values = new EnumMap<>(Setting.class);
    Optional<Path> file = find(environment, folder, home, notes);
    file.ifPresent(found -> {
      parse(found, values, notes);
      said("read from " + found, values, notes);
    });
    Map<Setting, Located> set = new EnumMap<>(Setting.class);
    for (Setting setting : Setting.values()) {
      setting.variables().stream()
          .filter(environment::containsKey)
          .findFirst()
          .ifPresent(name ->
              set.put(
                  setting,
                  new Located(
                      String.valueOf(environment.get(name)), new Origin(Path.of(name), 0))));
    }
    said("read from Ansible's environment", set, notes);
    values.putAll(set);
    return new AnsibleConfig(values, notes);
  }

  private static void said(String from, Map<Setting, Located> values, List<String> notes) {
    if (!values.isEmpty()) {
      List<String> said = new ArrayList<>();
      values.forEach(
          (setting, value) -> said.add(SecretText.maskProse(setting.key + "=" + value.value())));
      notes.add(from + ": " + String.join(", ", said));
    }
  }

  private static Optional<Path> find(
      Map<String, String> environment, Path folder, Path home, List<String> notes) {
    List<Path> candidates = new ArrayList<>();
    String named = environment.get("ANSIBLE_CONFIG");
    if (named != null) {
      Path path = named.startsWith("~/") ? home.resolve(named.substring(2)) : folder.resolve(named);
      candidates.add(Files.isDirectory(path) ? path.resolve("ansible.cfg") : path);
    }
    Path here = folder.resolve("ansible.cfg");
    boolean open = anybodyMayWriteIn(folder);
    if (!open) {
      candidates.add(here);
    }
    candidates.add(home.resolve(".ansible.cfg"));
    candidates.add(Path.of("/etc/ansible/ansible.cfg"));
    Optional<Path> found = candidates.stream().filter(Files::isReadable).findFirst();
    if (open
        && Files.exists(here)
        && (named == null || !found.equals(Optional.of(candidates.getFirst())))) {
      notes.add(here + " is ignored, as Ansible does: its directory is world-writable");
    }
    return found.filter(Files::isRegularFile);
  }

  private static boolean anybodyMayWriteIn(Path folder) {
    try {
      return Files.getPosixFilePermissions(folder.toAbsolutePath())
          .contains(PosixFilePermission.OTHERS_WRITE);
    } catch (IOException e) {
      return true;
    }
  }

  /// As Python's configparser does, of which a `;` behind a blank begins a comment.
  private static void parse(Path file, Map<Setting, Located> values, List<String> notes) {
    String section = "";
    Optional<Setting> open = Optional.empty();
    Set<Setting> ofSsh = EnumSet.noneOf(Setting.class);
    int number = 0;
    for (String raw : SourceText.of(file).lines("#;", notes::add)) {
      number++;
      if (raw.isBlank() || raw.strip().startsWith("#") || raw.strip().startsWith(";")) {
        continue;
      }
      String line = raw.replaceFirst("\\s;.*$", "").stripTrailing();
      Matcher header = SECTION.matcher(line);
      Matcher option = OPTION.matcher(line);
      if (Character.isWhitespace(line.charAt(0)) && !section.isEmpty()) {
        open.ifPresent(setting ->
            values.computeIfPresent(
                setting,
                (s, before) -> new Located(before.value() + " " + line.strip(), before.origin())));
      } else if (header.matches()) {
        section = header.group(1);
        open = Optional.empty();
      } else if (option.matches() && !section.isEmpty()) {
        String key = option.group(1).toLowerCase(Locale.ROOT);
        String there = section;
        open = setting(section, key).filter(s -> s.isOfSsh(there, key) || !ofSsh.contains(s));
        open.filter(s -> s.isOfSsh(there, key)).ifPresent(ofSsh::add);
        Located value = new Located(option.group(2), new Origin(file, number));
        open.ifPresent(setting -> values.put(setting, value));
      } else {
        throw InventoryException.at(
            new Origin(file, number),
            line,
            "Is not an ansible.cfg setting",
            "Write key = value below a [section].");
      }
    }
    for (Setting path : PATHS) {
      values.computeIfPresent(path, (s, value) -> new Located(beside(file, value), value.origin()));
    }
  }

  private static Optional<Setting> setting(String section, String key) {
    return Arrays.stream(Setting.values()).filter(s -> s.isAt(section, key)).findFirst();
  }

  /// Paths in the file start where the file is.
  private static String beside(Path file, Located value) {
    String path = value.value().toString();
    return path.startsWith("~") || path.isEmpty()
        ? path
        : file.toAbsolutePath().resolveSibling(path).normalize().toString();
  }

  /// Which file was read, and what came from it: each a sentence.
  public List<String> notes() {
    return notes;
  }

  /// A setting, where it is set and not empty.
  public Optional<String> value(Setting setting) {
    return Optional.ofNullable(values.get(setting))
        .map(located -> located.value().toString().strip())
        .filter(value -> !value.isEmpty());
  }

  /// As [#value], for what Ansible takes as true or false.
  public Optional<Boolean> bool(Setting setting) {
    return value(setting)
        .map(value ->
            switch (value.toLowerCase(Locale.ROOT)) {
              case "yes", "on", "true", "1", "y", "t" -> true;
              case "no", "off", "false", "0", "n", "f" -> false;
              default -> throw wrong(setting, "must be true or false", "Write True or False.");
            });
  }

  /// An error about a setting, at its place.
  public InventoryException wrong(Setting setting, String problem, String mend) {
    Located located = values.get(setting);
    return located == null
        ? InventoryException.of(setting.key + " " + problem, mend)
        : InventoryException.at(located.origin(), setting.key + " " + problem, mend);
  }

  /// The plugins that add variables, or decrypt them, beside the one that reads group_vars.
  List<String> variablePlugins() {
    return value(Setting.VARIABLE_PLUGINS).map(AnsibleConfig::list).orElse(List.of()).stream()
        .filter(name -> !name.matches("(?:ansible\\.(?:builtin|legacy)\\.)?host_group_vars"))
        .toList();
  }

  /// The same, without those whose variables can be seen without them, if only encrypted.
  private List<String> addingPlugins() {
    return variablePlugins().stream()
        .filter(name -> !name.toLowerCase(Locale.ROOT).contains("sops"))
        .toList();
  }

  /// Whether nothing is missing where these plugins can't be asked.
  boolean canDoWithoutPlugins() {
    return addingPlugins().isEmpty();
  }

  /// Refuses plugins that may set any variable, where there is no Ansible to run them.
  void refuseUnreadablePlugins() {
    if (!canDoWithoutPlugins()) {
      throw pluginsOnlyForAnsible();
    }
  }

  InventoryException pluginsOnlyForAnsible() {
    return wrong(
        Setting.VARIABLE_PLUGINS,
        "names " + String.join(", ", variablePlugins()) + ", whose variables only Ansible can read",
        "Install ansible-core on PATH, with the plugin's dependencies. Or, if it sets no"
            + " logins or addresses, disable it: export ANSIBLE_VARS_ENABLED=host_group_vars");
  }

  /// Endings that are passed over in a directory in place of Ansible's own, if they are set.
  Optional<List<String>> ignoredExtensions() {
    return value(Setting.IGNORED_EXTENSIONS).map(AnsibleConfig::list);
  }

  /// What passes over more.
  List<Pattern> ignoredPatterns() {
    List<Pattern> patterns = new ArrayList<>();
    for (String pattern :
        value(Setting.IGNORED_PATTERNS).map(AnsibleConfig::list).orElse(List.of())) {
      try {
        patterns.add(Pattern.compile(pattern));
      } catch (PatternSyntaxException e) {
        throw wrong(
            Setting.IGNORED_PATTERNS,
            "is not a regular expression: " + pattern,
            "Fix it; put a backslash before a literal dot or star.");
      }
    }
    return patterns;
  }

  private static List<String> list(String value) {
    return Arrays.stream(value.split(",")).map(String::strip).filter(v -> !v.isEmpty()).toList();
  }
}
