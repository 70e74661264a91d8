#!/usr/bin/env bash
# Makes DEST/bin/flanneld and DEST/bin/metrics-server from the Go modules of programs/site.
# Usage: site-programs.sh DEST WORK
set -euo pipefail
dest=$1 work=$2
cd "$(dirname "${BASH_SOURCE[0]}")/../programs/site"
export CGO_ENABLED=0 GOFLAGS='-mod=readonly -trimpath -gcflags=all=-dwarf=false' GOGC=400 GOMEMLIMIT=2GiB
flannel=github.com/flannel-io/flannel

# Without two backends that the lab doesn't use: one needs a cloud's client, the other a C compiler.
go mod download "$flannel"
grep -vE '/pkg/backend/(tencentvpc|udp)"$' "$(go list -m -f '{{.Dir}}' "$flannel")/main.go" >"$work/main.go"
go build -ldflags "-s -w -X $flannel/pkg/version.Version=$(go list -m -f '{{.Version}}' "$flannel")" -o "$dest/bin/flanneld" "$work/main.go"
go build -ldflags '-s -w' -o "$dest/bin/metrics-server" sigs.k8s.io/metrics-server/cmd/metrics-server
