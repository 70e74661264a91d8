/// `verify`.
@NullMarked
package io.kubegraft.operation.verify;

import org.jspecify.annotations.NullMarked;
