/// Plans a new cluster: etcd and one control plane first, which then grow as in `apply`.
@NullMarked
package io.kubegraft.plan.create;

import org.jspecify.annotations.NullMarked;
