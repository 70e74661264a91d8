package io.kubegraft.plan.node;

import io.kubegraft.cluster.host.HostItem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// What a host lacks, in words: one part for each kind, such as `mount helpers: mount.nfs`.
public final class ItemList {
  private static final int MOST = 10;

  /// From so many files on, their folder stands for them.
  private static final int MANY = 4;

  private ItemList() {}

  public static List<String> whole(Collection<HostItem> items) {
    List<String> parts = new ArrayList<>();
    byKind(items)
        .forEach((kind, some) ->
            parts.add(part(kind, some.stream().map(ItemList::inWords).distinct().toList())));
    return parts;
  }

  /// The first few of each kind.
  static List<String> brief(Collection<HostItem> items) {
    List<String> parts = new ArrayList<>();
    byKind(items)
        .forEach((kind, some) -> {
          List<String> all =
              kind == HostItem.Kind.FILE
                  ? folded(some)
                  : some.stream().map(ItemList::inWords).distinct().toList();
          parts.add(
              all.size() <= MOST
                  ? part(kind, all)
                  : part(kind, all.subList(0, MOST)) + " and " + (all.size() - MOST) + " more");
        });
    return parts;
  }

  private static Map<HostItem.Kind, List<HostItem>> byKind(Collection<HostItem> items) {
    return items.stream()
        .sorted(HostItem.ORDER)
        .collect(
            Collectors.groupingBy(
                HostItem::kind, () -> new EnumMap<>(HostItem.Kind.class), Collectors.toList()));
  }

  private static List<String> folded(List<HostItem> files) {
    Map<String, List<HostItem>> folders = new LinkedHashMap<>();
    files.forEach(file -> folders.computeIfAbsent(folder(file), _ -> new ArrayList<>()).add(file));
    List<String> words = new ArrayList<>();
    folders.forEach((folder, inside) -> {
      List<HostItem> plain = inside.stream().filter(it -> it.caution().isEmpty()).toList();
      boolean many = plain.size() >= MANY && folder.lastIndexOf('/') > 0;
      if (many) {
        words.add(plain.size() + " in " + printable(folder));
      }
      inside.stream()
          .filter(file -> !many || file.caution().isPresent())
          .forEach(file -> words.add(inWords(file)));
    });
    return words.stream().distinct().toList();
  }

  /// A program in /opt is one thing, however deep its folders are.
  private static String folder(HostItem file) {
    return file.name().replaceFirst("^(/opt/[^/]+)/.*|/[^/]*$", "$1");
  }

  private static String part(HostItem.Kind kind, List<String> words) {
    return switch (kind) {
          case FILE -> "files";
          case SETTING -> "kernel settings";
          case MODULE -> "kernel modules";
          case UNIT -> "enabled units";
          case MOUNT_HELPER -> "mount helpers";
          case HOSTS_LINE -> "lines of /etc/hosts";
          case PACKAGE -> "packages";
        }
        + ": "
        + String.join(", ", words);
  }

  private static String inWords(HostItem item) {
    return printable(
        item.name()
            + switch (item.kind()) {
              case FILE -> item.caution().map(ItemList::inWords).orElse("");
              case SETTING -> "=" + item.value();
              case UNIT, MOUNT_HELPER ->
                  item.source().isEmpty() ? "" : " (package " + item.source() + ")";
              case MODULE, HOSTS_LINE, PACKAGE -> "";
            });
  }

  private static String inWords(HostItem.Caution caution) {
    return switch (caution) {
      case PRIVATE_KEY -> " (has a private key)";
      case OWN_NAME -> " (has its host's name or address)";
    };
  }

  private static String printable(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
  }
}
