/// The plans that look after etcd's data: defragmentation, and a member that is built anew.
@NullMarked
package io.kubegraft.plan.store;

import org.jspecify.annotations.NullMarked;
