/// `replace`.
@NullMarked
package io.kubegraft.operation.replace;

import org.jspecify.annotations.NullMarked;
