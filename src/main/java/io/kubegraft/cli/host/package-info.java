/// The commands that check, trust or reboot hosts.
@NullMarked
package io.kubegraft.cli.host;

import org.jspecify.annotations.NullMarked;
