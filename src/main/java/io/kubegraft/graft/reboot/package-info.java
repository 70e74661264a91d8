/// A host's command, its reboot and its return.
@NullMarked
package io.kubegraft.graft.reboot;

import org.jspecify.annotations.NullMarked;
