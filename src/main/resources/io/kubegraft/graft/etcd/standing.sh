# shellcheck shell=sh
# What the member says of itself, and its list of members; each is one line of JSON.
. ./own.sh
etcd_runs || exit 0
said=$(ask endpoint status -w json 2>/dev/null) || exit 0
echo "$said"
# Without a leader nobody confirms the list, and asking for it takes as long as it may.
case $said in *'"leader":'*) ;; *) exit 0 ;; esac
ask member list -w json 2>/dev/null || :
