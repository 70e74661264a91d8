/// Compares the inventory's settings with the cluster's, for `reconfigure` and for other commands.
@NullMarked
package io.kubegraft.plan.settings;

import org.jspecify.annotations.NullMarked;
