/// The commands for certificates.
@NullMarked
package io.kubegraft.cli.certificates;

import org.jspecify.annotations.NullMarked;
