/// Changes the settings of a live cluster, and rolls them back.
@NullMarked
package io.kubegraft.graft.reconfigure;

import org.jspecify.annotations.NullMarked;
