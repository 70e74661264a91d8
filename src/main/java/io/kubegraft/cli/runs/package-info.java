/// The commands that show past runs.
@NullMarked
package io.kubegraft.cli.runs;

import org.jspecify.annotations.NullMarked;
