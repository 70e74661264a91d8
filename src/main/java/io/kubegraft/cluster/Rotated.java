package io.kubegraft.cluster;

import java.util.Locale;

/// What `certs rotate` replaces.
public enum Rotated {
  CA("CA"),
  ETCD_CA("CA of etcd"),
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
    return this == CA || this == ETCD_CA;
  }
}
