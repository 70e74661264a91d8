/// The file of a backup: a tar archive in an OpenPGP message, and the folder that keeps such files.
@NullMarked
package io.kubegraft.backup;

import org.jspecify.annotations.NullMarked;
