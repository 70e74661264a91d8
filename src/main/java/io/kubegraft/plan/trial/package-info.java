/// What a trial of nodes has shown, and whose fault it is; which nodes are tried together.
@NullMarked
package io.kubegraft.plan.trial;

import org.jspecify.annotations.NullMarked;
