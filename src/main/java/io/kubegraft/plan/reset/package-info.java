/// Plans the teardown of a whole cluster.
@NullMarked
package io.kubegraft.plan.reset;

import org.jspecify.annotations.NullMarked;
