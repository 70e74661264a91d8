/// Backups, and the way back to one.
@NullMarked
package io.kubegraft.operation.backup;

import org.jspecify.annotations.NullMarked;
