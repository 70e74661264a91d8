/// The official releases of Kubernetes: fetched from their site, kept in a folder, read from there.
@NullMarked
package io.kubegraft.release;

import org.jspecify.annotations.NullMarked;
