package io.kubegraft.plan.reconfigure;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.plan.settings.SettingsScope;
import io.kubegraft.plan.step.Eviction;

/// @param eviction for the few kubelet settings that need a drain
public record ReconfigureRequest(Inventory inventory, SettingsScope scope, Eviction eviction) {}
