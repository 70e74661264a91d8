/// Gives back the space that etcd does not use.
@NullMarked
package io.kubegraft.operation.defrag;

import org.jspecify.annotations.NullMarked;
