package io.kubegraft.observe.host;

import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.cluster.value.NameOrder;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/// Asks many hosts the same. One that does not answer is a finding.
public final class Answered {
  private Answered() {}

  public static <T> HostAnswers<T> of(
      Fleet fleet, List<String> hosts, int forks, Function<Host, T> probe) {
    HostAnswers<T> answers =
        new HostAnswers<>(new TreeMap<>(NameOrder.COUNTED), new TreeMap<>(NameOrder.COUNTED));
    fleet
        .each(hosts, forks, probe)
        .forEach((name, outcome) -> {
          switch (outcome) {
            case Fleet.Outcome.Done<T>(var found) -> answers.read().put(name, found);
            case Fleet.Outcome.Failed<T>(var why) -> answers.unread().put(name, why.problem());
          }
        });
    return answers;
  }
}
