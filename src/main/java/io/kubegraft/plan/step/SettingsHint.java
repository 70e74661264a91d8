package io.kubegraft.plan.step;

import java.util.List;

/// The line of `plan` and `status` about variables that differ from the cluster.
public final class SettingsHint {
  private SettingsHint() {}

  public static String of(List<String> variables) {
    return "the cluster differs from the inventory in "
        + Many.names(variables)
        + "; see `kubegraft reconfigure --plan`";
  }
}
