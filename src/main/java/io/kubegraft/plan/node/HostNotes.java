package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.HostSetup;
import io.kubegraft.plan.host.Expectations;
import io.kubegraft.plan.host.Kernel;
import io.kubegraft.plan.host.Packages;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Where a newcomer's system stays behind its donor's or behind the inventory, though it is fit.
/// What is the same for many hosts is said once.
public final class HostNotes {
  private HostNotes() {}

  public static List<Note> of(List<Graft> grafts, ClusterState state) {
    Map<String, List<String>> hosts = new LinkedHashMap<>();
    for (Graft graft : grafts) {
      graft
          .prepare()
          .expectations()
          .donor()
          .flatMap(donor -> state.facts(donor.name()))
          .map(donor -> texts(graft, donor))
          .orElse(List.of())
          .forEach(text -> hosts.computeIfAbsent(text, _ -> new ArrayList<>()).add(graft.name()));
    }
    return hosts.entrySet().stream()
        .map(entry -> new Note(Many.names(entry.getValue()) + ": " + entry.getKey()))
        .toList();
  }

  private static List<String> texts(Graft graft, HostFacts donor) {
    List<String> texts = new ArrayList<>();
    HostFacts facts = graft.facts();
    HostSetup setup = graft.host().setup();
    Expectations expectations = graft.prepare().expectations();
    if (facts.firewalls().isEmpty() && !donor.firewalls().isEmpty()) {
      texts.add(
          "no firewall is enabled, but the donor has "
              + String.join(" and ", donor.firewalls())
              + ". kubegraft sets up none: all ports stay open until you do");
    }
    if (facts.clockSynced().equals(Optional.of(false))
        && (setup.ntp() || donor.clockSynced().orElse(false))) {
      texts.add(
          "the clock is not synchronised, but "
              + (setup.ntp() ? "ntp_enabled is set" : "the donor's is")
              + ". It will drift until you set up chrony or systemd-timesyncd as on the donor");
    }
    if (facts.hasFapolicyd() && expectations.setup().keepsFapolicyd()) {
      texts.add(
          "fapolicyd stays enabled ("
              + (donor.hasFapolicyd() ? "as on the donor" : "disable_fapolicyd is false")
              + "). Its rules must allow the copied binaries and those in containers, or they fail"
              + " with \"operation not permitted\"");
    }
    if (graft.node().isPresent()) {
      texts.addAll(ofNode(facts, setup, expectations));
      calledAfterDonor(graft.node().get().model()).ifPresent(texts::add);
    }
    return texts;
  }

  /// A registry may give each host a certificate and key of its own. Without them nothing is
  /// pulled, so they are copied.
  private static Optional<String> calledAfterDonor(NodeModel donor) {
    Pattern name =
        Pattern.compile(
            "(?<![A-Za-z0-9])(?:%s|%s)(?![A-Za-z0-9])[^/]*\\.(?:crt|cert|pem|key)$"
                .formatted(Pattern.quote(donor.host()), Pattern.quote(donor.node())));
    List<String> files = donor.site().paths().stream().filter(name.asPredicate()).sorted().toList();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "these certificates or keys are copied unchanged, but are named after %s: %s. If each host has its own, replace them afterwards"
                .formatted(donor.host(), Many.names(files)));
  }

  private static List<String> ofNode(HostFacts facts, HostSetup setup, Expectations expectations) {
    List<String> texts = new ArrayList<>();
    List<String> packages = Packages.outOfReach(facts, expectations);
    if (!packages.isEmpty()) {
      texts.add(
          "there is no package repository, so these packages of the donor are not installed: "
              + String.join(", ", packages)
              + ". A node runs without them"
              + (packages.stream().anyMatch(name -> name.startsWith("apparmor"))
                  ? ", but its containers get no AppArmor profile"
                  : ""));
    }
    List<String> unset = Kernel.notSet(facts, expectations, setup.sysctls().keySet());
    if (!unset.isEmpty()) {
      texts.add("from additional_sysctl, kubegraft can't set " + String.join(", ", unset));
    }
    setup.unusable().forEach(what -> texts.add("kubegraft does not apply " + what));
    return texts;
  }
}
