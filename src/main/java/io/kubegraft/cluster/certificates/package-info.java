/// Certificates, CAs and keys, and their rotations.
@NullMarked
package io.kubegraft.cluster.certificates;

import org.jspecify.annotations.NullMarked;
