/// Plans which certificates are renewed, which CAs are extended, and the rounds of a rotation.
@NullMarked
package io.kubegraft.plan.certificates;

import org.jspecify.annotations.NullMarked;
