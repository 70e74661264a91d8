/// What is true of a host, whether or not it is in the cluster.
@NullMarked
package io.kubegraft.cluster.host;

import org.jspecify.annotations.NullMarked;
