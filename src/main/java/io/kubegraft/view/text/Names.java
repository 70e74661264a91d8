package io.kubegraft.view.text;

import io.kubegraft.cluster.value.NameOrder;
import io.kubegraft.plan.step.Many;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Host names in the order that people count: node2 before node10.
public final class Names {
  public static final Comparator<String> COUNTED = NameOrder.COUNTED;

  private static final int WORTH_SHORTENING = 4;
  private static final Pattern LAST_NUMBER = Pattern.compile("(.*?)(\\d{1,18})(\\D*)");

  private Names() {}

  public static List<String> sorted(Collection<String> names) {
    return names.stream().sorted(COUNTED).toList();
  }

  public static String list(Collection<String> names) {
    return names.isEmpty() ? "none" : String.join(", ", sorted(names));
  }

  /// All of them; of many, those that are counted through in short: `node6 to node25`.
  public static String ranges(Collection<String> names) {
    return names.size() <= Many.ALL_UP_TO ? list(names) : String.join(", ", runs(sorted(names)));
  }

  /// The same where all of them are named elsewhere: of many only the first.
  public static String few(Collection<String> names) {
    return names.size() <= Many.ALL_UP_TO || runs(sorted(names)).size() <= Many.ALL_UP_TO
        ? ranges(names)
        : Many.names(sorted(names));
  }

  private static List<String> runs(List<String> sorted) {
    List<String> runs = new ArrayList<>();
    int first = 0;
    for (int i = 1; i <= sorted.size(); i++) {
      if (i == sorted.size() || !isNext(sorted.get(i - 1), sorted.get(i))) {
        if (i - first >= WORTH_SHORTENING) {
          runs.add(sorted.get(first) + " to " + sorted.get(i - 1));
        } else {
          runs.addAll(sorted.subList(first, i));
        }
        first = i;
      }
    }
    return runs;
  }

  /// Whether the last number in a name is one more, and all else the same.
  private static boolean isNext(String name, String next) {
    Matcher left = LAST_NUMBER.matcher(name);
    Matcher right = LAST_NUMBER.matcher(next);
    return left.matches()
        && right.matches()
        && left.group(1).equals(right.group(1))
        && left.group(3).equals(right.group(3))
        && Long.parseLong(left.group(2)) + 1 == Long.parseLong(right.group(2))
        && (left.group(2).length() == right.group(2).length() || !left.group(2).startsWith("0"));
  }

  public static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
