/// The commands that take hosts out of a cluster.
@NullMarked
package io.kubegraft.cli.remove;

import org.jspecify.annotations.NullMarked;
