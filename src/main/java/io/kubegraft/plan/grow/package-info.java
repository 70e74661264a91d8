/// The plan that adds hosts, and puts right what has fallen behind.
@NullMarked
package io.kubegraft.plan.grow;

import org.jspecify.annotations.NullMarked;
