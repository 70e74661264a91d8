# shellcheck shell=sh
# Waits $looks times until the control groups "$@" are gone, then lists the folder $pods.
: "${looks?}" "${pods?}"
n=0
for folder in "$@"; do
  while [ -d "$folder" ]; do
    [ $n -lt "$looks" ] || exit 0
    n=$((n + 1))
    sleep 0.05
  done
done
echo gone
ls "$pods"
