package io.kubegraft.view.plan;

import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Times;
import java.time.Duration;

/// How long a plan will take, by what such steps took before.
///
/// @param runs how many earlier runs that is known from; 0 if it is known from the lab
public record Expected(Duration time, int runs) {
  String inWords() {
    return "about "
        + Times.rough(time)
        + (runs == 0
            ? " if steps are as fast as on a small, idle cluster; drains can take much longer"
            : ", based on " + Names.count(runs, "earlier run"));
  }
}
