/// `fetch`, and the downloads of `upgrade`.
@NullMarked
package io.kubegraft.operation.fetch;

import org.jspecify.annotations.NullMarked;
