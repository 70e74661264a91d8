/// `check`.
@NullMarked
package io.kubegraft.operation.check;

import org.jspecify.annotations.NullMarked;
