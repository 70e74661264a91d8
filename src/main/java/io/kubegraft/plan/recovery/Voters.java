package io.kubegraft.plan.recovery;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.EtcdSurvey;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Who votes in etcd, and whose data are left. Where a member answers, its list counts; one that
/// was started without a quorum answers nobody, and then all lists in /etc/etcd.env together do:
/// one of them may be old, and who is only on the others must not be taken for a stranger.
///
/// @param urls peer URLs of all voters
/// @param served whether there is a quorum, seen by anybody
/// @param alive hosts that have the usable data of a voter, by name
record Voters(List<String> urls, boolean served, SequencedMap<String, EtcdRemains> alive) {
  static Voters of(EtcdSurvey survey) {
    List<String> urls = urls(survey);
    SequencedMap<String, EtcdRemains> alive = new TreeMap<>();
    boolean served = survey.etcd().hasQuorum();
    for (Map.Entry<String, EtcdRemains> entry : survey.read().entrySet()) {
      EtcdRemains remains = entry.getValue();
      served |= remains.data().filter(EtcdRemains.Data::leads).isPresent();
      boolean votes =
          remains.member().filter(member -> urls.contains(member.peerUrl())).isPresent()
              && remains
                  .data()
                  .filter(data -> !data.learner() && data.corruption().isEmpty())
                  .isPresent();
      if (votes) {
        alive.put(entry.getKey(), remains);
      }
    }
    return new Voters(urls, served, alive);
  }

  private static List<String> urls(EtcdSurvey survey) {
    List<String> told =
        survey.etcd().voters().stream()
            .map(EtcdMember::peerUrls)
            .flatMap(List::stream)
            .distinct()
            .toList();
    return told.isEmpty()
        ? Stream.concat(
                survey.read().values().stream()
                    .flatMap(remains -> remains.member().stream())
                    .flatMap(Voters::written),
                besideApiServers(survey))
            .distinct()
            .toList()
        : told;
  }

  /// Its own is among them, whatever the file says.
  private static Stream<String> written(EtcdRemains.Member member) {
    return Stream.concat(
        member.peers().stream().map(peer -> peer.substring(peer.indexOf('=') + 1)),
        Stream.of(member.peerUrl()));
  }

  /// Where kubeadm runs etcd the first member's list names itself alone, for ever. But each control
  /// plane has one, also those from which nothing comes.
  private static Stream<String> besideApiServers(EtcdSurvey survey) {
    return survey.read().values().stream().anyMatch(EtcdRemains::isStacked)
        ? survey.silent().stream()
        : Stream.empty();
  }

  int count() {
    return urls.size();
  }

  int quorum() {
    return Recovery.quorum(count());
  }
}
