# shellcheck shell=sh
# without_traces: copies a log without Go's stack traces and flag help, so that its last lines say why a process exited.
# It also joins the lines of a multi-line klog value. A line may start with the three words that
# `journalctl -o short-unix` or a container runtime puts before it.
without_traces() {
  # On a host without awk, an unfiltered log is better than none.
  awk 'BEGIN {}' 2>/dev/null </dev/null || {
    cat
    return
  }
  awk '
    { text = $0; sub(/^[0-9][^ ]* [^ ]+ [^ ]+( |$)/, "", text) }
    held != "" && text ~ /^(\t|  )/ { sub(/^[ \t]+/, "", text); held = held " " text; next }
    held != "" && text ~ /^ >/ { print held text; held = ""; next }
    held != "" { print held; held = "" }
    text ~ /^(goroutine [0-9]+ .*\[.*\]:|Usage( of .*)?:)$/ { skipping = 1; next }
    skipping && text ~ /^([ \t]|created by |\.\.\.|[^ ]+\(.*\)$|[A-Za-z ]*[Ff]lags:$)/ { next }
    text == "" { next }
    { skipping = 0 }
    text ~ /=<$/ { held = $0; next }
    { print }
    END { if (held != "") print held }
  '
}
