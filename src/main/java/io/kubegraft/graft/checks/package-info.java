/// Compares the cluster with its state before the run, around every disruptive step.
@NullMarked
package io.kubegraft.graft.checks;

import org.jspecify.annotations.NullMarked;
