/// Proves nodes by what a pod can do there.
@NullMarked
package io.kubegraft.graft.trial;

import org.jspecify.annotations.NullMarked;
