/// The survey of `reconfigure`.
@NullMarked
package io.kubegraft.operation.reconfigure;

import org.jspecify.annotations.NullMarked;
