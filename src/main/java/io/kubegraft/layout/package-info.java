/// The files and objects of a new cluster, in Kubespray's layout. Pure: text is rendered from a
/// [io.kubegraft.layout.Blueprint], and nothing is read or written.
@NullMarked
package io.kubegraft.layout;

import org.jspecify.annotations.NullMarked;
