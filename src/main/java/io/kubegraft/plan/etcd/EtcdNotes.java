package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What is to be known of etcd beside a plan.
public final class EtcdNotes {
  private static final Pattern RELEASE = Pattern.compile("3\\.5\\.(\\d{1,4})\\b.*");

  /// These don't write a promotion to the store from which 3.6 reads who votes.
  private static final int FIRST_FORGETFUL = 1;

  private static final int LAST_FORGETFUL = 19;

  private EtcdNotes() {}

  public static List<Note> of(ClusterSpec spec, ClusterState state, Scope scope) {
    List<Note> notes = new ArrayList<>();
    boolean members = !Newcomers.etcdMembers(spec, state, scope).isEmpty();
    if (members) {
      forgetful(state, notes);
    } else if (Newcomers.controlPlanes(spec, state, scope).isEmpty()
        && QuorumRule.mayRelyOn(state.etcd()).isEmpty()) {
      new SickMembers(spec, state)
          .all()
          .forEach(sick ->
              notes.add(
                  new Note(
                      sick.what()
                          + ". etcd has quorum, so workers can be added; live control planes and etcd members are"
                          + " not changed until this is fixed",
                      List.of(),
                      sick.next())));
    }
    return notes;
  }

  private static void forgetful(ClusterState state, List<Note> notes) {
    List<String> names =
        state.etcd().voters().stream()
            .filter(member -> forgets(member.version()))
            .map(EtcdMember::name)
            .sorted()
            .toList();
    if (!names.isEmpty()) {
      notes.add(
          new Note(
              "etcd members "
                  + Many.names(names)
                  + " run a release from 3.5.1 to 3.5.19. After an upgrade from there to etcd 3.6, a"
                  + " member that was added as a learner may become a learner again. Before you upgrade"
                  + " to 3.6, run 3.5.32 or newer on all members"));
    }
  }

  private static boolean forgets(String version) {
    Matcher release = RELEASE.matcher(version);
    if (!release.matches()) {
      return false;
    }
    int patch = Integer.parseInt(release.group(1));
    return patch >= FIRST_FORGETFUL && patch <= LAST_FORGETFUL;
  }
}
