package io.kubegraft.inventory;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Reads inventories as Ansible reads them. Of an ansible.cfg and of Ansible's environment
/// variables counts what [AnsibleConfig] names.
///
/// * A source is a file, a directory, or a list of hosts with commas in it. Several add up, later
///   ones override.
/// * Files are INI, YAML or JSON. Programs, plugin configurations and TOML are refused, with the
///   command that turns them into YAML.
/// * Of a directory all files are read, sorted, except hidden ones, `group_vars`, `host_vars`,
///   `vars_plugins` and names that end in `.pyc .pyo .swp .bak ~ .rpm .md .txt .rst .orig .ini .cfg
///   .retry` (`.ini`, too: name such a file itself). Not read either, where Ansible would, is what
///   Kubespray and Terraform leave there: `credentials`, `artifacts`, `patches`, keys, passwords.
/// * Precedence, weakest first: variables of `all` in the sources; of other groups in the sources,
///   by depth, `ansible_group_priority` and name; `group_vars/all`; other `group_vars`; the host's
///   in the sources; `host_vars`; extra variables. A dictionary replaces another whole.
///   `group_vars` and `host_vars` are looked for beside each source.
/// * Stricter than Ansible: a key given twice, a range that runs backwards, a variable where hosts
///   are listed, a broken file among several are errors; so is, for the hosts that it speaks of, a
///   vars file that is broken or encrypted as a whole.
public final class InventoryReader {
  /// Groups that Kubespray makes while it runs. Their group_vars count although no source may name
  /// them.
  static final List<String> KUBESPRAY_GROUPS =
      List.of("kube_control_plane", "kube_node", "calico_rr", "no_floating", "k8s_cluster");

  private InventoryReader() {}

  /// As the other one, where there is no Ansible to ask.
  public static Inventory read(List<Path> sources, List<String> extraVars) {
    return read(sources, extraVars, OwnAnsible.none());
  }

  /// @param sources as `-i` names them, at least one
  /// @param extraVars as `-e` gives them: `name=value` words, a dictionary in braces, `@file`
  /// @param ansible is asked where nobody else can tell, and that is noted
  /// @throws InventoryException when something can't be read or doesn't make sense
  public static Inventory read(List<Path> sources, List<String> extraVars, OwnAnsible ansible) {
    if (sources.isEmpty()) {
      throw InventoryException.of("No inventory was given", "Name one: -i inventory.ini");
    }
    List<String> notes = new ArrayList<>();
    Map<String, Located> extra = ExtraVars.read(extraVars, ansible, notes::add);
    if (!ansible.isThere()) {
      ansible.config().refuseUnreadablePlugins();
      return readHere(sources, extra, notes, ansible.config());
    }
    return new ReadByAnsible(ansible.with(extraVars), sources, extra, notes)
        .completed(() -> readHere(sources, extra, notes, ansible.config()));
  }

  private static Inventory readHere(
      List<Path> sources, Map<String, Located> extra, List<String> said, AnsibleConfig config) {
    List<String> warnings = new ArrayList<>();
    List<String> notes = new ArrayList<>(said);
    TopologyBuilder builder = new TopologyBuilder();
    SourceReader reader = new SourceReader(builder, config, warnings::add, notes::add);
    for (Path source : sources) {
      reader.read(source);
    }
    Topology topology = builder.build();
    for (String both : builder.namesOfBoth()) {
      refuseGroupAsHost(topology, both);
      // Kubespray has host bastion in group bastion; where nobody else is in it, nothing is odd.
      if (!topology.hostsOf(both).equals(List.of(both))) {
        warnings.add(
            both
                + " is the name of a group and of a host; the variables of the host go to the"
                + " group");
      }
    }
    Set<String> groups = new LinkedHashSet<>(topology.groups().keySet());
    groups.addAll(KUBESPRAY_GROUPS);
    List<Inventory.Beside> beside = beside(sources, groups, topology.hosts().keySet(), notes::add);
    return new Inventory(sources, topology, beside, extra, warnings, notes, Map.of(), config);
  }

  /// A group that is listed among another group's hosts. A host of that name has an address, or
  /// stands under `all` or in the group that is called as it is.
  private static void refuseGroupAsHost(Topology topology, String name) {
    Topology.Group group = topology.group(name).orElseThrow();
    boolean isHost =
        !topology.host(name).vars().isEmpty()
            || group.members().containsKey(name)
            || topology.group(Topology.ALL).orElseThrow().members().containsKey(name)
            || LoginVariable.ADDRESS.names().stream().anyMatch(group.vars()::containsKey);
    if (isHost || topology.hostsOf(name).isEmpty()) {
      return;
    }
    for (Topology.Group other : topology.groups().values()) {
      Origin place = other.members().get(name);
      if (place != null) {
        throw InventoryException.at(
            place,
            name + " is a group, but is listed here among the hosts of " + other.name(),
            SourceReader.isYaml(place.file())
                ? "List it under children: of " + other.name() + ", not under hosts:."
                : "List it under [" + other.name() + ":children].");
      }
    }
  }

  static List<Inventory.Beside> beside(
      List<Path> sources, Set<String> groups, Set<String> hosts, Consumer<String> notes) {
    List<Inventory.Beside> beside = new ArrayList<>();
    for (Path source : sources) {
      VarsFiles.beside(source, notes)
          .ifPresent(files -> {
            Map<String, Inventory.Vars> ofGroups = new LinkedHashMap<>();
            groups.forEach(
                group -> ofGroups.put(group, Inventory.Vars.read(() -> files.ofGroup(group))));
            Map<String, Inventory.Vars> ofHosts = new LinkedHashMap<>();
            hosts.forEach(host -> ofHosts.put(host, Inventory.Vars.read(() -> files.ofHost(host))));
            beside.add(new Inventory.Beside(ofGroups, ofHosts));
          });
    }
    return beside;
  }
}
