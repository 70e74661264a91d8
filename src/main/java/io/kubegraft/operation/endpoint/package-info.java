/// `endpoint`.
@NullMarked
package io.kubegraft.operation.endpoint;

import org.jspecify.annotations.NullMarked;
