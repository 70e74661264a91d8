package io.kubegraft.story;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Lists the stories of a shard for `./test`, one per line, with tabs between the fields: `NAME
/// pending REASON` or `NAME passed COMMIT SECONDS [ADD-ONS]`. Its arguments are K and N.
final class Suite {
  private Suite() {}

  public static void main(String[] args) {
    StoryResults results = new StoryResults(Checkout.CURRENT);
    try {
      for (StoryClass story :
          shard(StoryClass.all(), Integer.parseInt(args[0]), Integer.parseInt(args[1]))) {
        System.out.println(story.name() + "\t" + status(results, story));
      }
    } catch (IllegalArgumentException e) {
      System.err.println("Error: " + e.getMessage());
      System.exit(2);
    }
  }

  private static String status(StoryResults results, StoryClass story) {
    return results
        .whyPending(story)
        .map(reason -> "pending\t" + reason)
        .or(() ->
            Optional.ofNullable(results.latest().get(story.name()))
                .map(result ->
                    "passed\t%s\t%d\t%s"
                        .formatted(result.commit(), result.seconds(), result.addons())
                        .strip()))
        .orElseThrow();
  }

  /// Gives the longest remaining story to the shortest shard. It uses the declared minutes:
  /// recorded ones change while shards run, and every machine must arrive at the same split.
  static List<StoryClass> shard(List<StoryClass> stories, int number, int count) {
    int[] minutes = new int[count];
    List<StoryClass> shard = new ArrayList<>();
    for (StoryClass story :
        stories.stream().sorted(Comparator.comparingInt(StoryClass::minutes).reversed()).toList()) {
      int shortest =
          IntStream.range(0, count)
              .boxed()
              .min(Comparator.comparingInt(i -> minutes[i]))
              .orElseThrow();
      minutes[shortest] += story.minutes();
      if (shortest == number - 1) {
        shard.add(story);
      }
    }
    return stories.stream().filter(shard::contains).toList();
  }
}
