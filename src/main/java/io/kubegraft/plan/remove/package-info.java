/// The plan that takes hosts out of the cluster.
@NullMarked
package io.kubegraft.plan.remove;

import org.jspecify.annotations.NullMarked;
