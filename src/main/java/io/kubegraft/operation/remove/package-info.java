/// `remove`.
@NullMarked
package io.kubegraft.operation.remove;

import org.jspecify.annotations.NullMarked;
