# shellcheck shell=sh
# Every file that the kubelet reads for static pods: those without a dot in front, whatever their ending.
for f in /etc/kubernetes/manifests/*; do
  # An archive that somebody has left there is no manifest.
  if [ -f "$f" ] && [ "$(wc -c <"$f")" -le 262144 ]; then
    echo "$(printf %s "${f##*/}" | base64 | tr -d '\n') $(base64 <"$f" | tr -d '\n')"
  fi
done
