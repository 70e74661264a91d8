package io.kubegraft.plan.host;

import io.kubegraft.cluster.etcd.EtcdModel;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.cluster.value.DataFolder;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Where a donor keeps what grows. Its newcomer gets the same settings, so there the room is
/// needed.
public record Storage(DataFolder pods, DataFolder images, DataFolder etcd) {
  static final Storage USUAL =
      new Storage(
          new DataFolder(DataFolder.PODS, ""),
          new DataFolder(DataFolder.IMAGES, ""),
          new DataFolder(DataFolder.ETCD, ""));

  Storage of(NodeModel model) {
    return new Storage(model.settings().pods(), model.settings().images(), etcd);
  }

  Storage of(EtcdModel model) {
    return new Storage(pods, images, model.data());
  }

  /// All folders that these hosts' newcomers may need room in.
  public static List<String> folders(Collection<NodeModel> nodes, Collection<EtcdModel> etcd) {
    return Stream.concat(
            nodes.stream()
                .flatMap(model -> Stream.of(model.settings().pods(), model.settings().images())),
            etcd.stream().map(EtcdModel::data))
        .map(DataFolder::path)
        .distinct()
        .sorted()
        .toList();
  }
}
