package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.RecoveryAction.BecomeAlone;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;

/// Makes a surviving member a cluster of one, by etcd's own `--force-new-cluster`.
///
/// 1. That flag is given to one process that listens on the loopback alone, and never to the
///    service: one that starts with it once more would throw its new members out.
/// 2. It replays its log, so nothing is lost that it knew to be agreed on, drops the others from
///    its list, and remembers that they are removed: an old member that comes back and reaches it
///    ends itself.
/// 3. Then the service starts as ever. Learners that some versions leave on the list are removed.
/// 4. Done is: one member on the list, it leads, and its revision is not lower than before.
public final class LoneMember implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /// Replaying a long log on a slow disk takes minutes.
  private static final int SECONDS = 600;

  private static final String FORCE =
      """
      # Whoever is stopped while it does this goes on with the same the next time.
      etcd_copy
      etcd_stop
      port() { echo "$1" | sed -e 's/,.*//' -e 's/.*://' -e 's#/.*##'; }
      scheme() { echo "${1%%:*}"; }
      client=$(scheme "$ETCDCTL_ENDPOINTS")://127.0.0.1:$(port "$ETCDCTL_ENDPOINTS")
      peer=$(scheme "$ETCD_INITIAL_ADVERTISE_PEER_URLS")://127.0.0.1:$(port "$ETCD_INITIAL_ADVERTISE_PEER_URLS")
      owner=$(stat -c %u:%g "$d/member")
      log=$(mktemp /run/kubegraft-etcd.XXXXXX)
      (
        # By the flags alone: etcd refuses to guess which of two is meant.
        unset ETCD_LISTEN_CLIENT_URLS ETCD_LISTEN_PEER_URLS ETCD_LISTEN_METRICS_URLS ETCD_FORCE_NEW_CLUSTER
        # No `timeout` in between: told to end while it starts etcd, it would leave that running.
        exec "$program" --force-new-cluster --listen-client-urls="$client" --listen-peer-urls="$peer"
      ) >"$log" 2>&1 </dev/null &
      pid=$!
      ended() {
        kill "$pid" 2>/dev/null || return 0
        n=0
        while kill -0 "$pid" 2>/dev/null; do
          n=$((n + 1))
          [ $n -lt 50 ] || kill -9 "$pid" 2>/dev/null || :
          sleep 0.2
        done
      }
      trap 'ended; rm -f "$log"' EXIT
      trap 'exit 143' TERM HUP INT
      end=$(($(date +%s) + seconds))
      until ETCDCTL_ENDPOINTS=$client timeout -k 2 6 "$etcdctl" --command-timeout=4s endpoint health >/dev/null 2>&1; do
        if ! kill -0 "$pid" 2>/dev/null || [ "$(date +%s)" -ge "$end" ]; then
          tail -n 12 "$log" >&2
          exit 1
        fi
        sleep 0.3
      done
      ended
      chown -R "$owner" "$d/member"
      """;

  private static final String START =
      """
      etcd_start
      n=0
      until timeout -k 2 6 "$etcdctl" --command-timeout=4s endpoint health >/dev/null 2>&1; do
        n=$((n + 1))
        [ $n -lt 200 ] || { echo "etcd does not answer" >&2; exit 1; }
        sleep 0.3
      done
      # ID, status, name, peer URLs, client URLs, whether it is a learner. The voter is this member itself, whatever
      # its peer URLs are.
      "$etcdctl" member list -w simple | while read -r line; do
        case $line in *', true') "$etcdctl" member remove "${line%%,*}" </dev/null ;; esac
      done >/dev/null
      # From here on this is the cluster, and no data that a recovery is still changing.
      rm -rf "$mark" "$etcd_copied"
      """;

  private final OwnEtcd etcd;
  private final BecomeAlone action;

  public LoneMember(Host host, BecomeAlone action) {
    this.etcd = new OwnEtcd(host);
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    OwnEtcd.Standing now = etcd.standing();
    if (!now.alone()) {
      if (now.leads()) {
        throw new StepException(
            Code.RECOVERY,
            etcd.host().name() + ": etcd sees a leader again, so it has its quorum",
            Next.kubegraft("status"));
      }
      progress.at("dropping the lost members from its list");
      etcd.must(
          "make the etcd member a cluster of one",
          "d=%s\nseconds=%d\nmark=%s\n[ -e \"$mark\" ]\necho changed >>\"$mark\"\nsync\n"
                  .formatted(
                      Shell.quote(action.folder()),
                      SECONDS,
                      Shell.quote(DataCopy.mark(action.folder())))
              + FORCE,
          LIMIT);
    }
    start(etcd, action.folder(), action.name(), action.peerUrl(), progress);
    OwnEtcd.Standing standing = proven(etcd, action.revision());
    return action.name()
        + " is the only member, revision "
        + standing.revision()
        + (action.revision() > 0 ? " (before: " + action.revision() + ")" : "");
  }

  /// The service as ever, with itself alone on its list.
  static void start(OwnEtcd etcd, String folder, String name, String peerUrl, Progress progress) {
    // kubeadm writes the list into the pod's flags, where etcd with data doesn't read it.
    if (etcd.host().read(EtcdEnv.PATH).isPresent()) {
      EtcdPeerList.write(
          etcd.host(), EtcdPeerList.read(etcd.host()).withPeers(List.of(name + "=" + peerUrl)));
    }
    progress.at("starting etcd");
    etcd.must(
        "start the etcd member alone",
        "mark=%s\n".formatted(Shell.quote(DataCopy.mark(folder))) + START,
        LIMIT);
  }

  static OwnEtcd.Standing proven(OwnEtcd etcd, long revision) {
    OwnEtcd.Standing standing = etcd.standing();
    if (!standing.alone() || standing.revision() < revision) {
      throw new StepException(
          Code.RECOVERY,
          etcd.host().name()
              + ": expected one member that leads, with revision "
              + revision
              + " or later; found "
              + standing.members()
              + (standing.leads() ? "" : " without a leader")
              + ", revision "
              + standing.revision()
              + ". The data as they were are beside the data folder",
          Next.etcdctl(etcd.host().name(), "member list"));
    }
    return standing;
  }

  @Override
  public void verify(Progress progress) {
    proven(etcd, action.revision());
  }
}
