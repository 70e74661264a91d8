package io.kubegraft.cluster.certificates;

import java.util.Optional;
import java.util.Set;

/// A key that all control planes share, as one of them had it before a rotation.
///
/// @param publicPath of the file with its public half; empty if it has none
/// @param digest tells whether two hosts have the same
/// @param keepsName whether the new encryption key must end under the name of the old one
/// @param shown the stages of round 1 and 2 that its files have, whatever its marks say
/// @param obstacle why it can't be rotated
public record SharedKey(
    String path,
    String publicPath,
    String digest,
    boolean keepsName,
    Set<Rotation.Stage> shown,
    Optional<String> obstacle) {

  public static SharedKey unfit(String why) {
    return new SharedKey("", "", "", false, Set.of(), Optional.of(why));
  }
}
