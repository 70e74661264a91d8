/// Reboots hosts in waves.
@NullMarked
package io.kubegraft.operation.reboot;

import org.jspecify.annotations.NullMarked;
