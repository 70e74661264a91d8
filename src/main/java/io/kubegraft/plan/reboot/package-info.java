/// The plan that reboots hosts in waves.
@NullMarked
package io.kubegraft.plan.reboot;

import org.jspecify.annotations.NullMarked;
