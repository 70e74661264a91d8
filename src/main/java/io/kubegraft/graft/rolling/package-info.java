/// Keeps applications up while steps drain nodes, restart kubelets and evict pods.
@NullMarked
package io.kubegraft.graft.rolling;

import org.jspecify.annotations.NullMarked;
