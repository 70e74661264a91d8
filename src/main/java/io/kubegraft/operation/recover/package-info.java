/// `recover`: the one operation that has no live cluster.
@NullMarked
package io.kubegraft.operation.recover;

import org.jspecify.annotations.NullMarked;
