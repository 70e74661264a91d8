/// Plans `reconfigure`.
@NullMarked
package io.kubegraft.plan.reconfigure;

import org.jspecify.annotations.NullMarked;
