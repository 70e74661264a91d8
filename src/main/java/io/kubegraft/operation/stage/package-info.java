/// `--stage`: programs and images now, the change later.
@NullMarked
package io.kubegraft.operation.stage;

import org.jspecify.annotations.NullMarked;
