package io.kubegraft.operation.upgrade;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.release.Sites;
import java.util.Optional;

/// The mirrors that an inventory names for Kubespray.
///
/// @param host whose variables count
record InventoryMirrors(Inventory inventory, String host) {
  Sites sites() {
    return new Sites(
        files("dl_k8s_io_url", "dl.k8s.io").orElse(Sites.OFFICIAL.kubernetes()),
        files("github_url", "github.com").orElse(Sites.OFFICIAL.github()),
        value("kube_image_repo")
            .map(name -> name.contains("://") ? name : "https://" + name)
            .orElse(Sites.OFFICIAL.registry()));
  }

  /// Under `files_repo` each site has a folder of its name.
  private Optional<String> files(String variable, String site) {
    return value(variable)
        .or(() -> value("files_repo").map(root -> root.replaceFirst("/+$", "") + "/" + site));
  }

  private Optional<String> value(String variable) {
    return inventory.string(host, variable).map(String::strip).filter(text -> !text.isEmpty());
  }
}
