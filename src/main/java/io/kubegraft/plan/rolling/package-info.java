/// The rules for every plan that drains nodes, restarts kubelets or evicts pods.
@NullMarked
package io.kubegraft.plan.rolling;

import org.jspecify.annotations.NullMarked;
