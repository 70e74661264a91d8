package io.kubegraft.observe.etcd;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.cluster.etcd.EtcdMember;
import java.util.List;
import java.util.Map;

/// Members as they are read from etcd's list, for tests of other packages.
public final class ListedMembers {
  private ListedMembers() {}

  public static EtcdMember one(long id, String name, String peerUrl, String clientUrl) {
    Map<String, Object> entry =
        Map.of(
            "ID", Long.toString(id),
            "name", name,
            "peerURLs", List.of(peerUrl),
            "clientURLs", List.of(clientUrl));
    return EtcdAnswers.members(new ObjectMapper().valueToTree(Map.of("members", List.of(entry))))
        .getFirst();
  }
}
