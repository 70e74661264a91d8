/// The plans that add one host and remove another, as one.
@NullMarked
package io.kubegraft.plan.replace;

import org.jspecify.annotations.NullMarked;
