# shellcheck shell=bash
# Installs haproxy and keepalived, and starts them with the files that come as one tar on standard input.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive
apt-get update -q
apt-get install -q -y --no-install-recommends haproxy keepalived
tar -C / --no-same-owner -xf -
systemctl --quiet enable haproxy.service keepalived.service
systemctl restart haproxy.service keepalived.service
