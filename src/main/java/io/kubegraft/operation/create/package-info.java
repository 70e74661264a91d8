/// `kubegraft create`: bootstraps one control plane, then grows the cluster.
@NullMarked
package io.kubegraft.operation.create;

import org.jspecify.annotations.NullMarked;
