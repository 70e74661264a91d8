package io.kubegraft.release;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Fetches companions to a folder: programs from their makers' releases on GitHub, images from
/// Kubernetes' registry. What is there already, and whole, stays as it is.
public record CompanionFetch(
    ReleaseSite github, ReleaseSite registry, CompanionFolder folder, Fetch.Watcher watcher) {
  /// @return whether it is new
  /// @throws TroubleException if it can't be had
  public boolean fetch(CompanionFile wanted, Architecture architecture) {
    Path file = folder.path(wanted, architecture);
    Path name = folder.root().relativize(file);
    try {
      if (folder.hasWhole(wanted, architecture)) {
        return false;
      }
      folder.reopen(file);
      if (wanted.isImage()) {
        image(wanted, architecture, file, name);
      } else {
        programs(wanted, architecture, file, name);
      }
      folder.complete(file, Sha256.of(file));
      watcher.fetched(name, Files.size(file));
      return true;
    } catch (IOException e) {
      throw new TroubleException(new Trouble.Unwritten(file, e));
    }
  }

  /// From the first place that has it. If none has, the trouble is that of the usual one.
  private void image(CompanionFile wanted, Architecture architecture, Path file, Path name)
      throws IOException {
    List<TroubleException> absent = new ArrayList<>();
    for (RegistryImage image : places(wanted, architecture)) {
      try {
        image.save(file, name, watcher);
        return;
      } catch (TroubleException e) {
        if (!e.trouble().isAbsence()) {
          throw e;
        }
        absent.add(e);
      }
    }
    throw absent.getFirst();
  }

  /// A proxy of Kubernetes' registry has its layout. A mirror that was filled for kubeadm has
  /// CoreDNS one level up; one for Kubespray has etcd as quay.io has it.
  private List<RegistryImage> places(CompanionFile wanted, Architecture architecture) {
    List<String> repositories =
        wanted.companion() == Companion.ETCD
            ? List.of("etcd", "coreos/etcd")
            : List.of("coredns/coredns", "coredns");
    return repositories.stream()
        .flatMap(repository ->
            wanted.tags().stream()
                .map(tag -> new RegistryImage(registry, repository, tag, architecture)))
        .toList();
  }

  /// @param sums the file that has the checksum of the other, among others or alone
  private record Published(String project, String file, String sums) {}

  private static Published published(CompanionFile wanted, Architecture architecture) {
    Version version = wanted.version();
    return switch (wanted.companion()) {
      case ETCD ->
          new Published(
              "etcd-io/etcd",
              "etcd-%s-linux-%s.tar.gz".formatted(version, architecture),
              "SHA256SUMS");
      case CONTAINERD -> {
        String file =
            "containerd-%s%s-linux-%s.tar.gz"
                .formatted(wanted.isStatic() ? "static-" : "", version.numbers(), architecture);
        yield new Published("containerd/containerd", file, file + ".sha256sum");
      }
      case RUNC -> new Published("opencontainers/runc", "runc." + architecture, "runc.sha256sum");
      case COREDNS -> throw new IllegalArgumentException("CoreDNS runs from its image");
    };
  }

  private void programs(CompanionFile wanted, Architecture architecture, Path file, Path name) {
    Published published = published(wanted, architecture);
    String release = published.project() + "/releases/download/" + wanted.version() + "/";
    URI address = github.under(release + published.file());
    Sha256 sum = github.checksum(github.under(release + published.sums()), published.file());
    long size = github.size(address).orElse(0);
    new Download(github, address, sum, file)
        .run(here -> watcher.arrived(name, here, size), why -> watcher.brokeOff(name, why));
  }
}
