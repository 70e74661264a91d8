# shellcheck shell=sh
# Gives the image that matches $pattern the name $wanted.
: "${wanted?}" "${pattern?}"
all=$(ctr -n k8s.io images ls -q)
! echo "$all" | grep -qxF "$wanted" || exit 0
found=$(echo "$all" | grep -E "$pattern" | head -n 1)
[ -n "$found" ] || { echo 'the archive has no image of that version' >&2; exit 1; }
ctr -n k8s.io images tag "$found" "$wanted"
