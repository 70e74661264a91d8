# shellcheck shell=bash
# Installs the named packages through the site's proxy, and makes the host trust the site's CA.
set -euo pipefail
set -a
# shellcheck source=/dev/null
. /etc/environment
set +a
export DEBIAN_FRONTEND=noninteractive
update-ca-certificates </dev/null
apt-get update -q </dev/null
apt-get install -q -y --no-install-recommends "$@" </dev/null
