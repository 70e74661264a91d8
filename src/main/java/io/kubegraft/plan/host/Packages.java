package io.kubegraft.plan.host;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Packages of a node: those that Kubespray installs everywhere, without which it still runs, and
/// those that the inventory asks for.
public final class Packages {
  private Packages() {}

  static List<FitnessRow> rows(HostFacts facts, Expectations expectations) {
    List<FitnessRow> rows = new ArrayList<>();
    List<String> usual = missing(facts, expectations.setup().usualPackages());
    installer(facts)
        .filter(_ -> !usual.isEmpty())
        .ifPresent(manager ->
            rows.add(
                FitnessRow.mendable(
                    "packages",
                    "no " + String.join(", ", usual),
                    "as on the donor",
                    new Mend.TryPackages(manager.command(), usual))));
    List<String> extra = missing(facts, expectations.setup().extraPackages());
    if (!extra.isEmpty()) {
      rows.add(extra(facts, extra, expectations.host()));
    }
    return rows;
  }

  private static FitnessRow extra(HostFacts facts, List<String> missing, String host) {
    String check = "kubegraft_extra_packages";
    String found = "no " + String.join(", ", missing);
    String wanted = "these packages, or a repository that has them";
    return installer(facts)
        .map(manager ->
            FitnessRow.mendable(
                check,
                found,
                wanted,
                new Mend.ExtraPackages(manager.command(), missing, manager.install(missing))))
        .orElseGet(() ->
            FitnessRow.unfit(
                check,
                found + ", and no package repository",
                wanted,
                Code.HOST_TOOLS,
                Next.words(
                    "add a package repository on " + host + ", or install them there by hand")));
  }

  /// Of the usual packages those that the host lacks and has no way to get.
  public static List<String> outOfReach(HostFacts facts, Expectations expectations) {
    return installer(facts).isPresent()
        ? List.of()
        : missing(facts, expectations.setup().usualPackages());
  }

  private static Optional<PackageManager> installer(HostFacts facts) {
    return PackageManager.on(facts).filter(_ -> facts.packages().hasRepository());
  }

  private static List<String> missing(HostFacts facts, List<String> wanted) {
    return wanted.stream().filter(name -> !facts.packages().installed().contains(name)).toList();
  }
}
