package io.kubegraft.cluster.certificates;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One certificate as a host has it. Times are seconds since 1970.
///
/// @param path of its file, which may be a kubeconfig; empty if it is only in memory
/// @param keyPath of its key's file, which may be the same
/// @param encoded the PEM text of it and its chain, in base64 as a kubeconfig has it
/// @param name the CN of its subject: to Kubernetes, the user
/// @param groups each O of its subject
/// @param publicKey a digest of it
/// @param issuer `publicKey` of the CA on this host that has signed it
/// @param hasKey whether its private key is where it belongs
/// @param replaces the end of the one that a renewal has put aside until this one is proven
/// @param shown what servers that should have it show in a handshake
public record HostCertificate(
    CertificateUse use,
    String path,
    String keyPath,
    String encoded,
    String name,
    Set<String> groups,
    List<String> altNames,
    String serial,
    long begins,
    long ends,
    String publicKey,
    Optional<String> issuer,
    boolean hasKey,
    Optional<Long> replaces,
    List<Shown> shown) {
  public static final long DAY = 86_400;

  /// The first bytes of the serial numbers that kubegraft gives: `kgft`.
  public static final String OWN_SERIAL = "6b676674";

  /// @param address host:port
  public record Shown(String address, String serial, long ends) {}

  public HostCertificate {
    groups = Set.copyOf(groups);
    altNames = List.copyOf(altNames);
    shown = List.copyOf(shown);
  }

  /// The parts that Kubernetes reads, such as `O=system:nodes, CN=system:node:w`.
  public String subject() {
    return Stream.concat(
            groups.stream().sorted().map(group -> "O=" + group), Stream.of("CN=" + name))
        .collect(Collectors.joining(", "));
  }

  /// When it stops working: a server may still have an older one than its file.
  public long stops() {
    return shown.stream().mapToLong(Shown::ends).reduce(ends, Math::min);
  }

  public List<Shown> shownInstead() {
    return shown.stream().filter(it -> !it.serial().equals(serial)).toList();
  }

  public boolean isValid(long now) {
    return begins <= now && now < stops();
  }

  /// Also while the renewal of an expired one is not finished.
  public boolean isOrWasInvalid(long now) {
    return !isValid(now) || replaces.filter(old -> old <= now).isPresent();
  }

  /// Whether the kubelet asks for the next one by itself.
  public boolean rotates() {
    return path.matches(".*/kubelet-(client|server)-current\\.pem");
  }

  /// Whether somebody has to act within so many seconds. A kubelet acts by itself, at the latest
  /// when a tenth of the certificate's life is left.
  public boolean isDueWithin(long seconds, long now) {
    long ahead = rotates() ? Math.min(seconds, (ends - begins) / 10) : seconds;
    return !isValid(now) || stops() <= now + ahead;
  }

  /// The one that a kubelet signs for itself at its first start, and never renews.
  public boolean isKubeletsOwn() {
    return use == CertificateUse.KUBELET_SERVING && issuer.isEmpty() && name.matches(".+@\\d+");
  }

  public boolean isOfAUser() {
    return use == CertificateUse.ADMIN_COPY && !path.startsWith("/root/");
  }

  /// Whether it is one of the two that a rotation keeps beside a CA's file.
  public boolean isOfARotation() {
    return path.matches(".*\\.kubegraft-(from|to)-[a-z-]+");
  }

  public boolean isOfKubegraftSince(long then) {
    return serial.startsWith(OWN_SERIAL) && begins >= then;
  }

  /// In UTC, to the minute.
  public static String time(long seconds) {
    return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT)
        .format(Instant.ofEpochSecond(seconds).atOffset(ZoneOffset.UTC));
  }
}
