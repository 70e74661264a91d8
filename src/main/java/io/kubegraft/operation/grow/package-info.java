/// `plan` and `apply`.
@NullMarked
package io.kubegraft.operation.grow;

import org.jspecify.annotations.NullMarked;
