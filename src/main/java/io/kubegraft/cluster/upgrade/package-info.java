/// What an upgrade concerns besides the nodes.
@NullMarked
package io.kubegraft.cluster.upgrade;

import org.jspecify.annotations.NullMarked;
