/// `kubegraft reset`.
@NullMarked
package io.kubegraft.operation.reset;

import org.jspecify.annotations.NullMarked;
