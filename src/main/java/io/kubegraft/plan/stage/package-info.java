/// The part of a plan that the cluster does not notice.
@NullMarked
package io.kubegraft.plan.stage;

import org.jspecify.annotations.NullMarked;
