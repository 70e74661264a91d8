# shellcheck shell=sh
# Generates etcd's CA in $folder. Its certificate is written last, and is never replaced.
: "${folder?}"
. ../step/lock-files.sh
set -eu
lock_files
umask 077
mkdir -p "$folder"
cd "$folder"
[ ! -s ca.pem ] || exit 0
cat >.ca.conf <<'END'
[req]
distinguished_name = name
x509_extensions = ca
[name]
[ca]
basicConstraints = critical, CA:TRUE
keyUsage = critical, cRLSign, digitalSignature, keyCertSign
subjectKeyIdentifier = hash
END
openssl genrsa -out ca-key.pem 2048 2>/dev/null
openssl req -x509 -new -sha256 -key ca-key.pem -days 36500 -subj /CN=etcd-ca -config .ca.conf -out .ca.pem
rm .ca.conf
sync ca-key.pem .ca.pem
mv .ca.pem ca.pem
sync .
