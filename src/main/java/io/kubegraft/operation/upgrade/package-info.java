/// `upgrade`.
@NullMarked
package io.kubegraft.operation.upgrade;

import org.jspecify.annotations.NullMarked;
