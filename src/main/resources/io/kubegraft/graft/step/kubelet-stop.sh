# shellcheck shell=sh
# Stops the kubelet for good.
systemctl disable --now kubelet.service 2>/dev/null
state=$(systemctl is-active kubelet.service)
case $state in
  inactive | failed | unknown) exit 0 ;;
  *) echo "kubelet.service is still $state" >&2; exit 1 ;;
esac
