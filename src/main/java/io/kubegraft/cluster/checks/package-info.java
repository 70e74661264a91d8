/// The cluster checks as values: what is checked, what worked before a run, and who is to blame.
@NullMarked
package io.kubegraft.cluster.checks;

import org.jspecify.annotations.NullMarked;
