package io.kubegraft.cluster.certificates;

import io.kubegraft.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/// The certificates of a cluster's hosts, by inventory name.
///
/// @param now seconds since 1970, by the clock of this machine
/// @param unread hosts that could not be read, and why
public record CertificateSurvey(
    long now, SortedMap<String, HostCertificates> hosts, SortedMap<String, Problem> unread) {

  /// When no host was read.
  public static CertificateSurvey none() {
    return new CertificateSurvey(0, Collections.emptySortedMap(), Collections.emptySortedMap());
  }

  /// Whether a control plane or a member of etcd is down for its certificates.
  public boolean needsRevival() {
    return hosts.values().stream().anyMatch(host -> host.isCore() && host.isDown(now));
  }

  /// A line for each host that takes one of these for expired, by its own clock.
  public List<String> expired(Predicate<CertificateUse> which) {
    List<String> lines = new ArrayList<>();
    hosts.forEach((host, has) ->
        has.all().stream()
            .filter(it -> which.test(it.use()) && it.stops() <= now + has.skew())
            .filter(has::isNeeded)
            .min(Comparator.comparingLong(HostCertificate::stops))
            .ifPresent(first ->
                lines.add(
                    "%s: %s expired %s%s"
                        .formatted(
                            host,
                            first.path(),
                            HostCertificate.time(first.stops()),
                            has.wrongClock().map(why -> ", but " + why).orElse("")))));
    return lines;
  }

  public HostCertificates of(String host) {
    return Optional.ofNullable(hosts.get(host)).orElseThrow();
  }

  public List<String> controlPlanes() {
    return hosts.keySet().stream().filter(host -> of(host).isControlPlane()).toList();
  }

  /// Some of {@link HostTrust#otherKubeconfigs}, each as `PATH on HOST`.
  public List<String> otherKubeconfigs(Predicate<HostTrust.Place> which) {
    return hosts.keySet().stream()
        .flatMap(host ->
            of(host).trust().otherKubeconfigs().stream()
                .filter(which)
                .map(place -> place.path() + " on " + host))
        .toList();
  }
}
