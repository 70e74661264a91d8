/// Values that all other packages of `cluster` use.
@NullMarked
package io.kubegraft.cluster.value;

import org.jspecify.annotations.NullMarked;
