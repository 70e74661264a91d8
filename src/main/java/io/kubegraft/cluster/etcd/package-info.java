/// etcd's members, their data and their store.
@NullMarked
package io.kubegraft.cluster.etcd;

import org.jspecify.annotations.NullMarked;
