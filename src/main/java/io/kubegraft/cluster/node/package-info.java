/// Nodes, their kubelets and their pod network.
@NullMarked
package io.kubegraft.cluster.node;

import org.jspecify.annotations.NullMarked;
