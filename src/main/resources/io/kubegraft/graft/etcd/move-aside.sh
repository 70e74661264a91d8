# shellcheck shell=sh
# move_aside WHY: moves what the folder $d has of a member beside it. Where it is a file system of its own, which may not fit anywhere
# else, it stays there under another name; etcd only looks at `member`. Sets $aside if there was any.
move_aside() {
  aside=
  if [ -e "${d:?}/member" ]; then
    aside=$d.before-$1-$(date -u +%Y%m%dT%H%M%SZ)
    [ "$(stat -c %d "$d")" = "$(stat -c %d "$(dirname "$d")")" ] || aside=$d/${aside##*/}
    mkdir -m 700 "$aside"
    mv "$d/member" "$aside/member"
    sync
  fi
}
