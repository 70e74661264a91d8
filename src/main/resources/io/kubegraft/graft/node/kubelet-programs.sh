# Puts other programs in the place of the kubelet and those beside it, and restarts it. With $from, the folder that they
# are in, $programs, their names, and $keep, where the old ones are kept; empty to keep none.
set -eu
kubelet=$(systemctl cat kubelet.service | sed -n 's/^ExecStart=[-@:+!]*\(\/[^ ]*\).*/\1/p' | tail -n 1)
[ -e "$from/kubelet" ] || { echo "there is no kubelet in $from" >&2; exit 1; }
[ -x "$kubelet" ] || { echo 'kubelet.service names no program that is there' >&2; exit 1; }
for program in $programs; do
  place=${kubelet%/*}/$program
  [ "$program" != kubelet ] || place=$kubelet
  # A node has no kubectl unless somebody put it there.
  if [ ! -e "$place" ] || [ ! -e "$from/$program" ]; then continue; fi
  place=$(readlink -f "$place")
  ! cmp -s "$from/$program" "$place" || continue
  if [ -n "$keep" ]; then
    mkdir -p "$keep"
    cp -p "$place" "$keep/.$program.part"
    mv -f "$keep/.$program.part" "$keep/$program"
  fi
  cp "$from/$program" "$place.kubegraft"
  chown --reference="$place" "$place.kubegraft"
  chmod --reference="$place" "$place.kubegraft"
  mv -f "$place.kubegraft" "$place"
done
systemctl restart kubelet.service
