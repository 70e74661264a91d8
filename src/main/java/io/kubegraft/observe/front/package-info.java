/// What stands before the API on a host: the one reader of keepalived's files, and of haproxy's.
@NullMarked
package io.kubegraft.observe.front;

import org.jspecify.annotations.NullMarked;
