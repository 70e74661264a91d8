/// The plans that make a backup, and that take a cluster back to one.
@NullMarked
package io.kubegraft.plan.backup;

import org.jspecify.annotations.NullMarked;
