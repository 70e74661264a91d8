/// Pods, workloads and Services, for drains and restarts.
@NullMarked
package io.kubegraft.cluster.rolling;

import org.jspecify.annotations.NullMarked;
