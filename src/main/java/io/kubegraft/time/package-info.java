/// The one clock, and the time limits that are measured by it.
@NullMarked
package io.kubegraft.time;

import org.jspecify.annotations.NullMarked;
