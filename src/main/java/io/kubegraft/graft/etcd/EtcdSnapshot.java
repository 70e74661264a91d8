package io.kubegraft.graft.etcd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.DiskRoom;
import io.kubegraft.observe.host.EtcdKind;
import io.kubegraft.plan.step.EtcdAction.Snapshot;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Takes a snapshot on a member's host with that host's own etcdctl and certificates, and leaves it
/// there.
///
/// The member's data are on the same disk as a rule, and a full disk ends etcd. So there must be
/// room before anything is written, and while it is written ({@link DiskRoom}).
///
/// It counts only once it has been looked at: its last 32 bytes are the SHA-256 of the rest, etcd's
/// own tool opens it and gives a hash and at least the revision that the member had before it was
/// taken. Until then it has a temporary name, and is deleted however the script ends. The oldest of
/// ours go, and nobody else's.
public final class EtcdSnapshot implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String TAKE =
      """
      umask 077
      etcd_tools
      etcd_client
      ETCDCTL_ENDPOINTS=$url
      field() { echo "$1" | sed -n "s/.*\\"$2\\":\\([0-9]*\\).*/\\1/p"; }
      ours() { ls -1 "$folder" | grep '^etcd-[0-9TZ]*-rev[0-9]*\\.db$' | sort -r; }

      before=$("$etcdctl" endpoint status -w json)
      was=$(field "$before" revision)
      bytes=$(field "$before" dbSize)
      if [ -z "$was" ] || [ -z "$bytes" ]; then
        echo "etcdctl endpoint status tells no revision or no dbSize" >&2
        exit 1
      fi
      [ -d "$folder" ] || { mkdir -p "$folder"; chmod 700 "$folder"; }
      rm -f "$folder"/.etcd-*

      # The oldest go anyhow once there is a new one; where room is short they go first.
      needed=$(room_needed $((bytes / 1024 + 1)))
      old=$(ours | tail -n +"$((keep > 1 ? keep : 2))" | sort)
      gain=0
      for f in $old; do gain=$((gain + $(du -k "$folder/$f" | cut -f 1))); done
      if [ $(($(room_free "$folder") + gain)) -ge "$needed" ]; then
        for f in $old; do
          [ "$(room_free "$folder")" -lt "$needed" ] || break
          rm -f "$folder/$f"
          echo "gone $f"
        done
      fi
      free=$(room_free "$folder")
      if [ "$free" -lt "$needed" ]; then
        echo "room $needed $free $(du -sk "$folder" | cut -f 1)"
        exit 1
      fi

      t=$folder/.etcd-$(date -u +%Y%m%dT%H%M%SZ)
      saving=
      trap 'if [ -n "$saving" ]; then kill "$saving" 2>/dev/null || :; wait "$saving" || :; fi; rm -f "$t" "$t.part"' EXIT
      trap 'exit 143' TERM HUP INT
      # No `timeout` in between: told to end while it starts the command, it would leave that running.
      "$etcdctl" snapshot save "$t" >/dev/null &
      saving=$!
      end=$(($(date +%s) + 500))
      while kill -0 "$saving" 2>/dev/null; do
        # It would wait for ever for a member that has died meanwhile.
        if [ "$(date +%s)" -ge "$end" ]; then echo "late now"; exit 1; fi
        # Others write there, too.
        if [ "$(room_free "$folder")" -lt "$ROOM_LEAST" ]; then echo "full now"; exit 1; fi
        sleep 0.2
      done
      code=0
      wait "$saving" || code=$?
      saving=
      if [ $code -ne 0 ]; then echo "code $code"; exit 1; fi

      chmod 600 "$t"
      size=$(stat -c %s "$t")
      echo "size $size"
      tool=${etcdutl:-$etcdctl}
      status=$(env -u ETCDCTL_ENDPOINTS "$tool" snapshot status "$t" -w json)
      # etcdctl of 3.6 and newer prints a help text in its place, and is content.
      case $status in
        '{'*) echo "status $status" ;;
        *) echo "nothing looks: $tool"; exit 1 ;;
      esac
      trailer=$(tail -c 32 "$t" | od -An -v -tx1 | tr -d ' \\n')
      digest=$(head -c $((size - 32)) "$t" | sha256sum | cut -d ' ' -f 1)
      wrong=
      [ "$trailer" = "$digest" ] || wrong="$wrong; its SHA-256 checksum is wrong"
      [ "$(field "$status" hash)" -gt 0 ] || wrong="$wrong; it has no hash"
      is=$(field "$status" revision)
      # A store in which nothing was ever written is of revision 1, and its snapshot of none.
      if [ "${is:-0}" -lt "$was" ] && [ "$was" -gt 1 ]; then
        wrong="$wrong; found revision ${is:-0}, expected $was or later"
      fi
      if [ -n "$wrong" ]; then echo "wrong ${wrong#; }"; exit 1; fi

      path=$folder/etcd-${t##*/.etcd-}-rev${is:-0}.db
      mv "$t" "$path"
      echo "path $path"
      sync "$path" "$folder" 2>/dev/null || sync
      ours | tail -n +"$((keep + 1))" | while read -r f; do rm -f "$folder/$f"; echo "gone $f"; done
      """;

  private final Host host;
  private final Snapshot action;
  private String path = "";
  private long size;

  public EtcdSnapshot(Host host, Snapshot action) {
    this.host = host;
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    progress.at("taking the snapshot");
    Output output =
        host.run(
            "# take a snapshot of etcd\nset -eu\nfolder=%s\nurl=%s\nkeep=%d\n"
                    .formatted(
                        Shell.quote(action.folder()),
                        Shell.quote(action.clientUrl()),
                        Math.max(1, action.keep()))
                + DiskRoom.functions()
                + EtcdKind.functions()
                + TAKE,
            LIMIT);
    Map<String, String> told = new HashMap<>();
    output
        .stdout()
        .lines()
        .filter(line -> line.contains(" "))
        .forEach(line ->
            told.merge(
                line.substring(0, line.indexOf(' ')),
                line.substring(line.indexOf(' ') + 1),
                (one, other) -> one + " " + other));
    if (!output.ok()) {
      throw failure(told, output);
    }
    size = Long.parseLong(told.getOrDefault("size", "0"));
    path = told.getOrDefault("path", "");
    return host.name()
        + ":"
        + path
        + " ("
        + Sizes.inWords(size)
        + ", revision "
        + number(told, "revision")
        + ", "
        + number(told, "totalKey")
        + " keys)"
        + (told.containsKey("gone")
            ? "; " + told.get("gone").split(" ").length + " older deleted"
            : "");
  }

  @Override
  public void verify(Progress progress) {
    String found =
        host.must("stat -c '%s %a' " + Shell.quote(path) + " 2>/dev/null || echo none", LIMIT)
            .strip();
    if (!found.equals(size + " 600")) {
      throw failure(path + ": expected " + size + " bytes and mode 600, found " + found);
    }
  }

  /// A field of what etcd's tool says of the snapshot.
  private long number(Map<String, String> told, String field) {
    try {
      return JSON.readTree(told.getOrDefault("status", "{}")).path(field).asLong();
    } catch (JsonProcessingException e) {
      throw failure("the output of etcdctl is not JSON");
    }
  }

  private StepException failure(Map<String, String> told, Output output) {
    if (told.containsKey("nothing")) {
      return new StepException(
          Code.ETCD_SNAPSHOT,
          host.name()
              + ": a snapshot of "
              + action.member()
              + " can't be checked: etcdutl is missing, and etcdctl has no `snapshot"
              + " status` since etcd 3.6. The snapshot was deleted; nothing in etcd"
              + " was changed.",
          Next.words("install etcdutl next to etcdctl, in the version of etcd, on " + host.name())
              .thenApply());
    }
    if (told.containsKey("room")) {
      String[] room = told.getOrDefault("room", "").split(" ");
      return noRoom(
          "there is no room for it: "
              + kilobytes(room[0])
              + " must be free, so that etcd can go on writing, and "
              + kilobytes(room[1])
              + " are; what lies in the folder takes "
              + kilobytes(room[2]));
    }
    if (told.containsKey("full") || output.tail().contains("no space left")) {
      return noRoom("the disk became full while it was written. What was written is deleted again");
    }
    if (told.containsKey("wrong")) {
      return failure("the file is not valid: " + told.get("wrong"));
    }
    return told.containsKey("late")
        ? failure("it was not complete after 500 s")
        : failure("etcdctl failed\n" + output.tail());
  }

  private static String kilobytes(String number) {
    return Sizes.inWords(Long.parseLong(number) * 1024);
  }

  private StepException noRoom(String why) {
    return failure(
        why,
        Next.on(host.name(), "df -h %1$s; ls -lh %1$s".formatted(action.folder()))
            .as("free space there, or move old snapshots to another machine")
            .thenApply());
  }

  private StepException failure(String why) {
    return failure(
        why,
        Next.on(host.name(), "df -h " + action.folder())
            .then(Next.kubegraft("status"))
            .thenApply());
  }

  private StepException failure(String why, Next next) {
    return new StepException(
        Code.ETCD_SNAPSHOT,
        "%s: taking a snapshot of %s (%s) in %s failed: %s\nNothing in etcd was changed."
            .formatted(host.name(), action.member(), action.clientUrl(), action.folder(), why),
        next);
  }
}
