package io.kubegraft.cluster.node;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.cluster.node.NodeModel.ModelFile;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What a donor has from its site, beside Kubernetes' own programs and configuration.
///
/// @param paths those of its node files that are copied as they are, and that a host loses again
///   when it leaves
/// @param trusted files whose CA is in its bundle of trusted CAs
/// @param registries `host` or `host:port` of the registries, mirrors and proxies that it pulls
///   from
/// @param dnsClients those that have Kubespray's settings there
/// @param extras what it has at the paths that the inventory names, by path
public record Site(
    Set<String> paths,
    Set<String> trusted,
    Set<String> registries,
    Set<DnsClient> dnsClients,
    Map<String, Extra> extras) {
  public static final Site NONE = new Site(Set.of(), Set.of(), Set.of(), Set.of(), Map.of());

  public Site {
    paths = Set.copyOf(paths);
    trusted = Set.copyOf(trusted);
    registries = Set.copyOf(registries);
    dnsClients = Set.copyOf(dnsClients);
    extras = Map.copyOf(extras);
  }

  public Site withPaths(Set<String> more) {
    Set<String> all = new HashSet<>(paths);
    all.addAll(more);
    return new Site(all, trusted, registries, dnsClients, extras);
  }

  /// One path of `kubegraft_extra_files`.
  ///
  /// @param files what is copied for it
  /// @param stays files in that folder that are not copied, and why
  /// @param namesHost whether it is a file with a name or address of the donor in it
  /// @param trouble why it can't be copied, as the end of a sentence: `is not there`
  public record Extra(
      List<ModelFile> files,
      Map<String, String> stays,
      boolean namesHost,
      Optional<String> trouble) {
    public Extra {
      files = List.copyOf(files);
      stays = Map.copyOf(stays);
    }
  }
}
