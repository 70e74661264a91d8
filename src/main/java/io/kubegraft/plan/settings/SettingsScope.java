package io.kubegraft.plan.settings;

import io.kubegraft.inventory.Setting;
import io.kubegraft.settings.DesiredValue;
import java.util.Optional;
import java.util.Set;

/// What `--limit`, `--only` and `--rollback` select.
///
/// @param only empty for all settings
public record SettingsScope(Optional<Set<String>> limit, Set<Setting> only, boolean rollback) {
  public static final SettingsScope ALL = new SettingsScope(Optional.empty(), Set.of(), false);

  public boolean covers(String host) {
    return limit.map(it -> it.contains(host)).orElse(true);
  }

  /// The variables of OIDC, or of auditing, only work together, so one selects them all.
  public boolean covers(Setting setting) {
    return only.isEmpty()
        || only.stream()
            .anyMatch(it -> it.enabledBy().orElse(it) == setting.enabledBy().orElse(setting));
  }

  public boolean covers(DesiredValue value) {
    return only.isEmpty() || Setting.named(value.variable()).filter(this::covers).isPresent();
  }
}
