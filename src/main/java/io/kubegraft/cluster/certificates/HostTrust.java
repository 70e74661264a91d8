package io.kubegraft.cluster.certificates;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Where a host has copies of CAs, and what unfinished work on them has left there.
///
/// @param otherKubeconfigs of programs that kubegraft does not know; it never changes them
/// @param marks see {@link Rotation#mark}, {@link #extending} and {@link #expired}
/// @param rootCa the file that its controller manager gives to pods; empty without one
/// @param checksKubelets whether its API server has read the CA at its start, to check kubelets by
/// @param obstacles why a CA can't be rotated here
/// @param requested by a certificate's path, the digest of the key that waits for the next one
public record HostTrust(
    List<Place> places,
    List<Place> otherKubeconfigs,
    Set<String> marks,
    String rootCa,
    boolean checksKubelets,
    Map<Rotated, String> obstacles,
    Map<String, String> requested) {

  /// Among the marks while Kubespray's k8s-certs-renew.timer is active.
  public static final String TIMER_ACTIVE = "renewal-timer.active";

  /// The mark of a host on which a rotation has stopped that timer.
  public static final String TIMER_SUSPENDED = "renewal-timer.suspended";

  /// A file of CAs, or a cluster in a kubeconfig.
  ///
  /// @param encoded its PEM text in base64
  /// @param ends of each CA, by the digest of its public key
  public record Place(String path, String encoded, Map<String, Long> ends) {
    public Place {
      ends = Map.copyOf(ends);
    }

    /// Whether nothing of the cluster stops for it.
    public boolean isSpare() {
      return isOfTheSystem() || path.matches("/root/.*|.*/super-admin\\.conf");
    }

    /// Whether it is among the CAs of the operating system.
    public boolean isOfTheSystem() {
      return path.matches("(/usr/local/share|/etc/pki/(ca-)?trust)/.*");
    }

    public boolean has(String publicKey) {
      return ends.containsKey(publicKey);
    }
  }

  public HostTrust {
    places = List.copyOf(places);
    otherKubeconfigs = List.copyOf(otherKubeconfigs);
    marks = Set.copyOf(marks);
    obstacles = Map.copyOf(obstacles);
    requested = Map.copyOf(requested);
  }

  /// Those that have any of these CAs.
  public Stream<Place> with(Collection<String> publicKeys) {
    return places.stream().filter(place -> publicKeys.stream().anyMatch(place::has));
  }

  /// The paths of those.
  public List<String> filesWith(Collection<String> publicKeys) {
    return with(publicKeys).map(Place::path).distinct().toList();
  }

  /// Whether the extension of any CA is not finished here.
  public boolean isExtending() {
    return marks.stream().anyMatch(mark -> mark.startsWith(extending("")));
  }

  /// The mark of a longer certificate of this CA that the host's programs have not read yet.
  public static String extending(String publicKey) {
    return "extending." + publicKey;
  }

  /// The same, where the one that they have read has expired.
  public static String expired(String publicKey) {
    return "expired." + publicKey;
  }
}
