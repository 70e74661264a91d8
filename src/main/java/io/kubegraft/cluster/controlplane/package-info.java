/// API servers, what is in front of them, and their configuration.
@NullMarked
package io.kubegraft.cluster.controlplane;

import org.jspecify.annotations.NullMarked;
