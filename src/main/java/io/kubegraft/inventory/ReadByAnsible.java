package io.kubegraft.inventory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/// An inventory of which the operator's own Ansible is asked what nobody else can tell: all of it
/// where a source or a file of variables can't be read here, else the values that can't be resolved
/// here. Values that no host with a role needs are no reason to ask.
final class ReadByAnsible {
  private static final List<String> NEEDED = needed();

  private final OwnAnsible ansible;
  private final List<Path> sources;
  private final Map<String, Located> extra;
  private final List<String> notes;

  ReadByAnsible(
      OwnAnsible ansible, List<Path> sources, Map<String, Located> extra, List<String> notes) {
    this.notes = notes;
    this.ansible = ansible;
    this.sources = sources;
    this.extra = extra;
  }

  private static List<String> needed() {
    Set<String> names = new LinkedHashSet<>();
    for (LoginVariable variable : LoginVariable.values()) {
      names.addAll(variable.names());
    }
    names.addAll(
        List.of(
            "ip",
            "ip6",
            "access_ip",
            "kube_override_hostname",
            "etcd_member_name",
            "node_labels",
            "node_taints",
            "kubegraft_extra_packages",
            ExtraFilesVariable.NAME));
    names.addAll(ClusterSpec.WISHES);
    return List.copyOf(names);
  }

  Inventory completed(Supplier<Inventory> here) {
    Inventory read;
    try {
      read = here.get();
    } catch (InventoryException e) {
      Inventory whole = whole(e);
      return forHosts(whole, hosts -> values(whole, hosts.apply(whole)));
    }
    return forHosts(read, hosts -> completed(read, hosts));
  }

  private Inventory completed(Inventory read, Function<Inventory, List<String>> hosts) {
    Inventory inventory;
    try {
      hosts.apply(read).forEach(read::merged);
      inventory = withPlugins(read);
    } catch (InventoryException e) {
      inventory = whole(e);
    }
    return values(inventory, hosts.apply(inventory));
  }

  /// Where only the cluster can tell who has a role, all hosts are tried. If that fails, those that
  /// seem to belong to it are enough: what is wrong with another is said once it has a role.
  private static Inventory forHosts(
      Inventory inventory, Function<Function<Inventory, List<String>>, Inventory> completing) {
    if (!LiveRoles.areNeeded(inventory)) {
      return completing.apply(of -> hosts(of, (full, host) -> !full.roles(host).isEmpty()));
    }
    try {
      return completing.apply(Inventory::hosts);
    } catch (InventoryException e) {
      if (hosts(inventory, LiveRoles::seemsOfTheCluster).size() == inventory.hosts().size()) {
        throw e;
      }
      return completing.apply(of -> hosts(of, LiveRoles::seemsOfTheCluster));
    }
  }

  /// The wanted ones and the way to them, or all where none is wanted.
  private static List<String> hosts(Inventory inventory, BiPredicate<Inventory, String> wanted) {
    Inventory full = inventory.withKubesprayGroups();
    Set<String> used = new LinkedHashSet<>();
    for (String host : full.hosts()) {
      if (wanted.test(full, host)) {
        used.add(host);
      }
    }
    if (used.isEmpty()) {
      used.addAll(full.hosts());
    }
    new Bastion(full).names().stream().findFirst().ifPresent(used::add);
    return List.copyOf(used);
  }

  /// With what Ansible's variable plugins add to the variables of the files, or decrypt in them.
  private Inventory withPlugins(Inventory inventory) {
    List<String> plugins = ansible.config().variablePlugins();
    if (plugins.isEmpty()) {
      return inventory;
    }
    Tree answer;
    try {
      answer = ansible.inventory(sources, ansible.config().pluginsOnlyForAnsible());
    } catch (InventoryException e) {
      if (!ansible.config().canDoWithoutPlugins()) {
        throw e;
      }
      // Their variables are seen, if only encrypted, and refused where they are needed.
      return inventory.with(Map.of(), "nothing was decrypted: " + e.problem());
    }
    Origin plugin = new Origin(Path.of(String.join(", ", plugins)), 0);
    Map<String, Map<String, Located>> others = new LinkedHashMap<>();
    hostVars(answer, plugin)
        .forEach((host, vars) -> {
          Map<String, Located> here = inventory.merged(host);
          Map<String, Located> changed = new LinkedHashMap<>();
          vars.forEach((name, located) -> {
            Located before = here.get(name);
            if (!extra.containsKey(name)
                && (before == null || !before.value().equals(located.value()))) {
              changed.put(
                  name, before == null ? located : new Located(located.value(), before.origin()));
            }
          });
          others.put(host, changed);
        });
    return inventory.with(others, "variables read by ansible-inventory: " + plugin);
  }

  private static Map<String, Map<String, Located>> hostVars(Tree answer, Origin origin) {
    Map<String, Map<String, Located>> vars = new LinkedHashMap<>();
    child(answer, "_meta")
        .flatMap(meta -> child(meta, "hostvars"))
        .ifPresent(all ->
            entries(all).forEach((host, of) -> vars.put(host.toString(), located(of, origin))));
    return vars;
  }

  /// Ansible would say nothing of why it finds no host in a file that is saved in its own way.
  private void requireReadable(InventoryException why) {
    for (Path source : sources) {
      conversion(source)
          .ifPresent(command -> {
            throw why.after(
                "Ansible could, but it can't read " + source, "Convert it:\n" + command);
          });
    }
  }

  private static Optional<String> conversion(Path source) {
    try {
      return Files.isRegularFile(source)
          ? SourceText.of(source).conversion(SourceReader.isYaml(source))
          : Optional.empty();
    } catch (InventoryException e) {
      if (e.isOnlyForAnsible()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Inventory whole(InventoryException why) {
    if (!why.isOnlyForAnsible()) {
      throw why;
    }
    TopologyBuilder builder = new TopologyBuilder();
    requireReadable(why);
    Tree answer = ansible.inventory(sources, why);
    Path file = why.file().orElse(sources.getFirst());
    Origin origin = new Origin(file, 0);
    Map<Object, Tree.Entry> groups = entries(answer);
    groups.forEach((name, group) -> {
      if (!name.equals("_meta")) {
        builder.addGroup(name.toString());
        items(group.value(), "hosts")
            .forEach(host -> builder.addHost(host, name.toString(), origin));
      }
    });
    groups.forEach((name, group) -> {
      if (!name.equals("_meta")) {
        for (String child : items(group.value(), "children")) {
          builder.addGroup(child);
          builder.addChild(name.toString(), child, origin);
        }
      }
    });
    Topology topology = builder.build().withHostVars(hostVars(answer, origin));
    if (topology.hosts().isEmpty()) {
      throw why.after("ansible-inventory found no host");
    }
    Set<String> later = new LinkedHashSet<>(InventoryReader.KUBESPRAY_GROUPS);
    later.removeAll(topology.groups().keySet());
    List<String> said = new ArrayList<>(notes);
    said.add("read by ansible-inventory: " + file + " can't be read without it");
    return new Inventory(
        sources,
        topology,
        InventoryReader.beside(sources, later, Set.of(), said::add),
        extra,
        List.of(),
        said,
        Map.of(),
        ansible.config());
  }

  private Inventory values(Inventory inventory, List<String> needed) {
    Inventory full = inventory.withKubesprayGroups();
    Map<String, InventoryException> names = new LinkedHashMap<>();
    List<String> hosts = new ArrayList<>();
    for (String host : needed) {
      int before = hosts.size();
      Map<String, Located> vars = full.merged(host);
      for (String name : NEEDED) {
        Located located = vars.get(name);
        if (located == null || isClear(located.value())) {
          continue;
        }
        try {
          full.value(host, name);
        } catch (InventoryException e) {
          if (e.isOnlyForAnsible()) {
            names.putIfAbsent(name, e);
            if (hosts.size() == before) {
              hosts.add(host);
            }
          }
        }
      }
    }
    return names.isEmpty() ? inventory : resolved(inventory, full, hosts, names);
  }

  /// Whether it can be told without Ansible at a glance.
  private static boolean isClear(Object value) {
    return value instanceof String text
        ? !Template.isIn(text)
        : value instanceof Number || value instanceof Boolean;
  }

  private Inventory resolved(
      Inventory inventory,
      Inventory full,
      List<String> hosts,
      Map<String, InventoryException> names) {
    // One call for all names that the same hosts have: it may ask for a password.
    Map<List<String>, List<String>> calls = new LinkedHashMap<>();
    for (String name : names.keySet()) {
      List<String> having =
          hosts.stream().filter(host -> full.origin(host, name).isPresent()).toList();
      calls.computeIfAbsent(having, h -> new ArrayList<>()).add(name);
    }
    Map<String, Map<String, Located>> resolved = new LinkedHashMap<>();
    calls.forEach((having, of) -> {
      InventoryException why = Objects.requireNonNull(names.get(of.getFirst()));
      requireReadable(why);
      Map<String, Tree> answer = ansible.values(sources, having, of, why);
      for (String host : having) {
        Tree values =
            Optional.ofNullable(answer.get(host))
                .flatMap(result -> child(result, "msg"))
                .orElseThrow(() -> why.after("Ansible can't resolve it either"));
        for (String name : of) {
          Object value = child(values, name).map(Tree::plain).orElse(Null.NULL);
          Origin origin = full.origin(host, name).orElseThrow();
          resolved
              .computeIfAbsent(host, h -> new LinkedHashMap<>())
              .put(name, new Located(unsafe(value), origin));
        }
      }
    });
    return inventory.with(resolved, "resolved by ansible: " + String.join(", ", names.keySet()));
  }

  /// What Ansible has resolved is not to be resolved once more.
  private static Object unsafe(Object value) {
    return value instanceof String text ? new Unsafe(text) : value;
  }

  private static Map<Object, Tree.Entry> entries(Tree tree) {
    return tree instanceof Tree.Dict dict ? dict.entries() : Map.of();
  }

  private static Optional<Tree> child(Tree tree, String key) {
    return Optional.ofNullable(entries(tree).get(key)).map(Tree.Entry::value);
  }

  private static List<String> items(Tree group, String key) {
    return child(group, key).map(Tree::plain).stream()
        .filter(List.class::isInstance)
        .flatMap(list -> ((List<?>) list).stream())
        .map(Object::toString)
        .toList();
  }

  private static Map<String, Located> located(Tree.Entry host, Origin origin) {
    Map<String, Located> vars = new LinkedHashMap<>();
    entries(host.value())
        .forEach(
            (name, entry) -> vars.put(name.toString(), new Located(entry.value().plain(), origin)));
    return vars;
  }
}
