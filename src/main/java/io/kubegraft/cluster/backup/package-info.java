/// What a backup contains.
@NullMarked
package io.kubegraft.cluster.backup;

import org.jspecify.annotations.NullMarked;
