/// Compares and edits the settings of a live cluster, as text. It does no input or output.
@NullMarked
package io.kubegraft.settings;

import org.jspecify.annotations.NullMarked;
