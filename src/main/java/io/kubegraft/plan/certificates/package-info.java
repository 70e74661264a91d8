/// Plans which certificates are renewed, and in which order.
@NullMarked
package io.kubegraft.plan.certificates;

import org.jspecify.annotations.NullMarked;
