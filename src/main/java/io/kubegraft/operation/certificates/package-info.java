/// `kubegraft certs`: reads and renews certificates, with the API or without it.
@NullMarked
package io.kubegraft.operation.certificates;

import org.jspecify.annotations.NullMarked;
