/// The options for SSH logins.
@NullMarked
package io.kubegraft.cli.login;

import org.jspecify.annotations.NullMarked;
