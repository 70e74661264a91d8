# shellcheck shell=sh
# Prints what is missing or not good, one a line.
: "${folder?}" "${aside?}" "${pairs?}"
. ./certificates.sh
[ ! -e "$aside" ] || echo "$aside: left by an interrupted run"
if [ ! -s "$folder/ca.pem" ]; then echo "ca.pem: missing"; exit 0; fi
for pair in $pairs; do
  wrong=$(judge "$folder" "$pair")
  [ -z "$wrong" ] || echo "$pair: $wrong"
done
