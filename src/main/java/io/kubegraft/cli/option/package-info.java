/// Options that several commands share.
@NullMarked
package io.kubegraft.cli.option;

import org.jspecify.annotations.NullMarked;
