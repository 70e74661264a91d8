package io.kubegraft.release;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The mirrors that an inventory names in Kubespray's variables. An address may have a login.
public final class Mirrors {
  private static final Map<String, String> REGISTRIES =
      Map.of(
          Sites.REGISTRY,
          "kube_image_repo",
          "docker.io",
          "docker_image_repo",
          "quay.io",
          "quay_image_repo",
          "ghcr.io",
          "github_image_repo");

  private final Function<String, Optional<String>> variables;

  public Mirrors(Function<String, Optional<String>> variables) {
    this.variables = variables;
  }

  public Sites sites() {
    return new Sites(
        files("dl_k8s_io_url", "dl.k8s.io"),
        files("github_url", "github.com"),
        site(Sites.REGISTRY));
  }

  public String helm() {
    return files("get_helm_url", "get.helm.sh");
  }

  /// The address from which the images of a registry are downloaded.
  public String site(String registry) {
    return mirror(registry)
        .map(name -> name.contains("://") ? name : "https://" + name)
        .orElse("https://" + (registry.equals("docker.io") ? "registry-1.docker.io" : registry));
  }

  /// What stands for a registry in the names of the cluster's images.
  public String prefix(String registry) {
    return mirror(registry)
        .map(name -> name.replaceAll("^\\w+://|[^/]*@|/+$", ""))
        .orElse(registry);
  }

  /// The name under which the cluster runs an image.
  public String name(ImageReference image) {
    return prefix(image.registry()) + "/" + image.path();
  }

  /// The image that the cluster runs under this name.
  public Optional<ImageReference> original(String name) {
    return ImageReference.parse(
        REGISTRIES.keySet().stream()
            .sorted(Comparator.reverseOrder())
            .filter(registry -> name.startsWith(prefix(registry) + "/"))
            .findFirst()
            .map(registry -> registry + name.substring(prefix(registry).length()))
            .orElse(name));
  }

  private Optional<String> mirror(String registry) {
    return Optional.ofNullable(REGISTRIES.get(registry)).flatMap(this::value);
  }

  private String files(String variable, String site) {
    return value(variable).orElseGet(() -> files(site));
  }

  /// Under `files_repo` each site has a directory of its name.
  public String files(String site) {
    return value("files_repo")
        .map(root -> root.replaceFirst("/+$", "") + "/" + site)
        .orElse("https://" + site);
  }

  private Optional<String> value(String variable) {
    return variables.apply(variable).map(String::strip).filter(text -> !text.isEmpty());
  }
}
