package io.kubegraft.plan.recovery;

import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.EtcdSurvey.Found;
import io.kubegraft.plan.step.Sizes;
import java.util.ArrayList;
import java.util.List;

/// What was found on a host, in words.
final class Findings {
  private Findings() {}

  static String inWords(Found found) {
    return switch (found) {
      case Found.Silent(String why) -> why;
      case Found.Shut(String why, _) -> "up, but it can't be inspected: " + why;
      case Found.Read(EtcdRemains remains) -> remains(remains);
    };
  }

  private static String remains(EtcdRemains remains) {
    if (remains.otherwise().isPresent()) {
      return "etcd runs " + remains.otherwise().get();
    }
    List<String> words = new ArrayList<>();
    remains
        .member()
        .ifPresentOrElse(
            member -> words.add(member.name() + state(member, remains)),
            () -> words.add("no etcd was ever set up"));
    if (remains.member().isPresent()) {
      words.add(
          remains
              .data()
              .map(data ->
                  Sizes.inWords(data.bytes())
                      + " of data"
                      + data.revision().map(revision -> ", revision " + revision).orElse("")
                      + (data.learner() ? ", a learner" : ""))
              .orElse("no data"));
    }
    int snapshots = remains.snapshots().size();
    if (snapshots > 0) {
      words.add("newest snapshot of " + remains.snapshots().getFirst().taken());
    }
    return String.join(", ", words);
  }

  private static String state(EtcdRemains.Member member, EtcdRemains remains) {
    return remains
        .data()
        .flatMap(EtcdRemains.Data::corruption)
        .map(why -> " can't start (" + why + ")")
        .orElse(member.runs() ? " runs" : " is stopped");
  }
}
