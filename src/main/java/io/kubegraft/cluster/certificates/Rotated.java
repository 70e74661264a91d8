package io.kubegraft.cluster.certificates;

import java.util.Locale;

/// What `certs rotate` replaces.
public enum Rotated {
  CA("CA"),
  ETCD_CA("etcd CA"),
  FRONT_PROXY_CA("front proxy CA"),
  SERVICE_ACCOUNT_KEY("service account key"),
  ENCRYPTION_KEY("encryption key");

  /// The controller manager takes no bundle to sign with: meanwhile it has this file.
  public static final String SIGNER = ".kubegraft-signer";

  private final String inWords;

  Rotated(String inWords) {
    this.inWords = inWords;
  }

  public String inWords() {
    return inWords;
  }

  /// As it is typed: `etcd-ca`.
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Ends the name of the copy of the old key or certificate, while a rotation lasts.
  public String from() {
    return ".kubegraft-from-" + id();
  }

  /// The same of the new one.
  public String to() {
    return ".kubegraft-to-" + id();
  }

  public boolean isCa() {
    return this == CA || this == ETCD_CA || this == FRONT_PROXY_CA;
  }

  /// Whether workers and pods take part.
  public boolean concernsWorkers() {
    return this == CA || this == SERVICE_ACCOUNT_KEY;
  }

  /// The CA that kubeadm has sign such a certificate.
  public static Rotated caOf(CertificateUse use) {
    if (use.isOfEtcd()) {
      return ETCD_CA;
    }
    return use == CertificateUse.FRONT_PROXY_CLIENT ? FRONT_PROXY_CA : CA;
  }
}
