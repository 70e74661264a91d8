package io.kubegraft.plan.node;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.OsRelease;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// What is said of a newcomer whose system is of another release than its donor's, and keeps nobody
/// from joining.
final class OtherRelease {
  private OtherRelease() {}

  static String why(HostFacts facts, HostFacts donor) {
    return OsRelease.same(facts.osName(), donor.osName())
        ? " and OS"
        : "; it has %s, this host %s: each part was checked"
            .formatted(OsRelease.inWords(donor.osName()), OsRelease.inWords(facts.osName()));
  }

  static List<Note> notes(
      HostSpec host, HostFacts facts, HostSpec donor, HostFacts ofDonor, NodeModel model) {
    List<Note> notes = new ArrayList<>();
    iptables(host, facts, donor, ofDonor, notes);
    if (!model.packages().isEmpty() && !OsRelease.same(facts.osName(), ofDonor.osName())) {
      List<String> packages = new ArrayList<>();
      new TreeMap<>(model.packages())
          .forEach((name, version) -> packages.add(name + " " + version));
      notes.add(
          new Note(
              host.name()
                  + ": "
                  + donor.name()
                  + " has the packages "
                  + String.join(", ", packages)
                  + "; the run installs the same versions, and stops before it copies node files if "
                  + OsRelease.inWords(facts.osName())
                  + " does not have them"));
    }
    return notes;
  }

  /// kube-proxy and Calico write as the host's kubelet does (iptables-wrapper, Felix' `Auto`), so
  /// two hosts need not be alike. Rules in both ways on one host are trouble: all of them count.
  private static void iptables(
      HostSpec host, HostFacts facts, HostSpec donor, HostFacts ofDonor, List<Note> notes) {
    HostFacts.Release mine = facts.release();
    String its = ofDonor.release().iptables();
    if (!mine.iptables().isEmpty() && !its.isEmpty() && !mine.iptables().equals(its)) {
      notes.add(
          new Note(
              host.name()
                  + ": its iptables uses "
                  + mine.iptables()
                  + ", on "
                  + donor.name()
                  + " "
                  + its
                  + "; kube-proxy and Calico use the same as their host, unless it is set (Calico:"
                  + " FELIX_IPTABLESBACKEND)"));
    }
    if (mine.iptables().equals("nf_tables")
        && !mine.legacyTables().isEmpty()
        && ofDonor.release().legacyTables().isEmpty()) {
      notes.add(
          new Note(
              host.name()
                  + ": its iptables uses nf_tables, but legacy tables are loaded too ("
                  + String.join(", ", mine.legacyTables().stream().sorted().toList())
                  + "), and rules in both apply; to see them: iptables-legacy-save   # on "
                  + host.name()));
    }
  }
}
