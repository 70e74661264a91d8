/// The commands that fetch and install a release.
@NullMarked
package io.kubegraft.cli.upgrade;

import org.jspecify.annotations.NullMarked;
