# shellcheck shell=sh
# Stops etcd for good, and moves its data aside.
. ./own.sh
. ./move-aside.sh
etcd_stop
etcd_disable
move_aside recovery
echo "etcd is stopped${aside:+. Note: its old data is in $aside}"
