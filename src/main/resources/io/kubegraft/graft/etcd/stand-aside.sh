# shellcheck shell=sh
# Stops etcd for good, and moves its data aside.
. ./own.sh
etcd_stop
etcd_disable
. ./move-aside.sh
echo "${aside:+data moved to $aside; }etcd is stopped"
