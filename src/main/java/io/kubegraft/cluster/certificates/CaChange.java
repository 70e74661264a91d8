package io.kubegraft.cluster.certificates;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One CA takes the place of another: the rules for what may happen when. Each CA is the digest of
/// its public key.
public record CaChange(String kept, String dropped) {

  /// By the copies that a rotation keeps on this host.
  public static Optional<CaChange> of(Rotation rotation, HostCertificates has) {
    return has.copy(rotation.kept())
        .flatMap(kept ->
            has.copy(rotation.dropped())
                .map(dropped -> new CaChange(kept.publicKey(), dropped.publicKey())));
  }

  /// By those of any of these hosts. Until it is made, the new one is a CA that nobody has.
  public static CaChange among(Rotation rotation, List<HostCertificates> core) {
    String inUse =
        core.stream()
            .filter(HostCertificates::isControlPlane)
            .flatMap(has -> has.all().stream())
            .filter(
                it -> it.use() != CertificateUse.CA && Rotated.caOf(it.use()) == rotation.what())
            .flatMap(it -> it.issuer().stream())
            .findFirst()
            .orElse("");
    return core.stream()
        .flatMap(has -> of(rotation, has).stream())
        .findFirst()
        .orElse(rotation.back() ? new CaChange(inUse, "new") : new CaChange("new", inUse));
  }

  public List<String> both() {
    return Stream.of(kept, dropped).distinct().toList();
  }

  /// What the CA that goes has signed, and what is in the middle of being replaced. The copies of
  /// users are theirs.
  public List<HostCertificate> toReplace(HostCertificates has) {
    return has.all().stream()
        .filter(it -> it.use() != CertificateUse.CA && !it.isOfAUser())
        .filter(it ->
            it.issuer().equals(Optional.of(dropped))
                || (it.issuer().equals(Optional.of(kept)) && it.replaces().isPresent()))
        .toList();
  }

  public Optional<String> distrusting(HostCertificates has) {
    return has.trust()
        .with(both())
        .filter(place -> !place.has(kept))
        .map(HostTrust.Place::path)
        .findFirst();
  }

  /// Why this host keeps a stage from beginning.
  public Optional<String> objection(Rotation.Stage stage, HostCertificates has) {
    if (stage.isBefore(Rotation.Stage.USE) || Rotation.Stage.DROP.isBefore(stage)) {
      return Optional.empty();
    }
    boolean servers = stage == Rotation.Stage.DROP;
    Stream<String> signed =
        toReplace(has).stream()
            .filter(it -> stage != Rotation.Stage.USE && (servers || !it.use().isCheckedByOthers()))
            .map(it -> it.path() + " is still signed by the CA that will be dropped");
    Stream<String> shown =
        has.all().stream()
            .filter(it -> servers && it.issuer().equals(Optional.of(kept)))
            .filter(it -> !it.shownInstead().isEmpty())
            .map(it -> "its server does not present " + it.path() + " yet");
    return distrusting(has)
        .map(path -> path + " lacks the CA that will be kept")
        .or(() -> Stream.concat(signed, shown).findFirst());
  }
}
