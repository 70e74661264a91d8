# shellcheck shell=sh
# The images that containerd has whole.
ctr -n k8s.io images check 2>/dev/null | while read -r ref _ _ status _; do
  case $ref:$status in sha256:*) ;; *:complete*) echo "$ref" ;; esac
done
exit 0
