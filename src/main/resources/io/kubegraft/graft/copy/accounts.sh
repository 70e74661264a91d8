# shellcheck shell=sh
# group NAME; user NAME GROUP COMMENT HOME SHELL: each is created unless it is there.
set -eu
group() { getent group "$1" >/dev/null || groupadd --system "$1"; }
user() {
  group "$2"
  getent passwd "$1" >/dev/null \
    || useradd --system --no-create-home --comment "$3" --home-dir "$4" --shell "$5" \
      --gid "$2" "$1"
}
