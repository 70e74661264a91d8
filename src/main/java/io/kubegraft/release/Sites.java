package io.kubegraft.release;

/// The addresses from which releases are fetched. Each may have a login.
///
/// @param kubernetes https://dl.k8s.io, or a mirror with the same paths
/// @param github the same of https://github.com
/// @param registry the same of https://registry.k8s.io
public record Sites(String kubernetes, String github, String registry) {
  public static final String REGISTRY = "registry.k8s.io";

  public static final Sites OFFICIAL =
      new Sites("https://dl.k8s.io", "https://github.com", "https://" + REGISTRY);

  /// Without the addresses: they may have passwords.
  @Override
  public String toString() {
    return equals(OFFICIAL) ? "the official sites" : "mirrors";
  }
}
