/// Judges upgrades: which versions a cluster takes on its way, and what would not start there.
@NullMarked
package io.kubegraft.plan.upgrade;

import org.jspecify.annotations.NullMarked;
