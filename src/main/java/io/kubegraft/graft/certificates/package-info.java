/// Signs certificates and CAs, replaces shared keys, and proves them. The steps of a
/// `CertificateAction` need only hosts; those of a `TrustAction` need a live cluster, too.
@NullMarked
package io.kubegraft.graft.certificates;

import org.jspecify.annotations.NullMarked;
