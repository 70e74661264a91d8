/// Executes the steps that set up a new cluster.
@NullMarked
package io.kubegraft.graft.create;

import org.jspecify.annotations.NullMarked;
