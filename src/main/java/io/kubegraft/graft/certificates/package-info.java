/// Signs certificates, puts them in place, and proves them. It needs hosts, and no live cluster.
@NullMarked
package io.kubegraft.graft.certificates;

import org.jspecify.annotations.NullMarked;
