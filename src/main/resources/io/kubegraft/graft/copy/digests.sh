# shellcheck shell=sh
# digests FILE…: a line for each, which begins with its SHA-256 and has its name from the 67th character on.
# openssl uses the processor's instructions for it, and is five times as fast as most sha256sums.
digests() {
  if command -v openssl >/dev/null 2>&1; then openssl dgst -sha256 -r "$@"; else sha256sum "$@"; fi
}
