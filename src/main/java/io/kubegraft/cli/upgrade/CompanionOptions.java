package io.kubegraft.cli.upgrade;

import io.kubegraft.problem.Next;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import io.kubegraft.session.InputException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/// What becomes of etcd, containerd, runc and CoreDNS: the same for `fetch` and `upgrade`.
final class CompanionOptions {
  private static final String NAMES = "etcd, containerd, runc or coredns";

  @Option(
      names = "--keep",
      paramLabel = "NAME",
      split = ",",
      description =
          "Don't upgrade this component: " + NAMES + ". Separate several with commas, or use all.")
  private List<String> kept = new ArrayList<>();

  @Option(
      names = "--with",
      paramLabel = "NAME=VERSION",
      description = "Use another patch release of one of these, such as etcd=3.6.14. Repeatable.")
  private List<String> chosen = new ArrayList<>();

  /// @throws InputException if a name or version is wrong
  Companions companions() {
    Set<Companion> keep = EnumSet.noneOf(Companion.class);
    for (String name : kept) {
      keep.addAll(
          name.equals("all") ? List.of(Companion.values()) : List.of(named("--keep", name)));
    }
    Map<Companion, Version> with = new EnumMap<>(Companion.class);
    for (String choice : chosen) {
      String[] parts = choice.split("=", 2);
      Companion companion = named("--with", parts[0]);
      if (keep.contains(companion) || with.containsKey(companion)) {
        throw new InputException(
            companion + " is named twice in --keep and --with", Next.words("remove one"));
      }
      with.put(companion, version(companion, parts.length == 2 ? parts[1] : ""));
    }
    return new Companions(keep, with);
  }

  private static Companion named(String option, String name) {
    return Companion.parse(name.strip())
        .orElseThrow(() ->
            new InputException(
                option + " does not know `" + name + "`", Next.words("name " + NAMES)));
  }

  private static Version version(Companion companion, String text) {
    List<Minor> known = Companions.known(companion);
    Version version =
        Version.parse(text)
            .filter(it -> known.contains(it.minor()))
            .orElseThrow(() ->
                new InputException(
                    "--with %s=%s: kubegraft upgrades it only to patch releases of %s"
                        .formatted(
                            companion,
                            text,
                            known.stream()
                                .map(Minor::toString)
                                .collect(Collectors.joining(" and "))),
                    Next.words("use --with %s=%s.N".formatted(companion, known.getLast()))));
    Version least = Companions.ETCD_BEFORE_3_6;
    if (companion == Companion.ETCD && version.compareTo(least) < 0) {
      throw new InputException(
          "--with etcd=%s: there is no safe upgrade to 3.6 from an etcd older than %s"
              .formatted(text, least.numbers()),
          Next.words("use --with etcd=" + least.numbers() + ", or --keep etcd"));
    }
    return version;
  }
}
