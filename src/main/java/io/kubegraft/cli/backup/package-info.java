/// The commands that save, restore, recover and defragment etcd's data.
@NullMarked
package io.kubegraft.cli.backup;

import org.jspecify.annotations.NullMarked;
