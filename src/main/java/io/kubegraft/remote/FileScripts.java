package io.kubegraft.remote;

import io.kubegraft.problem.Shell;

/// The scripts behind reading and writing files.
final class FileScripts {
  /// Exit status for a file that isn't there.
  static final int MISSING = 66;

  private FileScripts() {}

  static String read(String path) {
    return """
    # read %s
    f=%s
    [ -e "$f" ] || exit %d
    exec cat -- "$f"
    """
        .formatted(title(path), Shell.quote(absolute(path)), MISSING);
  }

  /// Content comes on standard input. The temporary file is of mode 0600 until all is in it. The
  /// next try clears away what a killed host has left. Each try has a name of its own: one that is
  /// still writing fails then, and never renames the other's half.
  static String write(String path, long size, FileMode mode) {
    return """
    # write %s
    set -eu
    f=%s
    d=${f%%/*}
    if [ -d "$f" ]; then echo "$f is a directory" >&2; exit 1; fi
    mkdir -p -- "${d:-/}"
    t=$d/.kubegraft.${f##*/}
    rm -f -- "$t" "$t~"*
    t=$t~$$
    trap 'rm -f -- "$t"' EXIT
    trap 'exit 143' TERM HUP INT
    umask 077
    set -C
    cat > "$t"
    n=$(wc -c < "$t")
    if [ "$n" -ne %d ]; then echo "only $n of %d bytes have arrived" >&2; exit 1; fi
    chown %s:%s "$t"
    chmod %s "$t"
    if command -v selinuxenabled >/dev/null && selinuxenabled; then
      if [ -e "$f" ]; then
        chcon --reference="$f" "$t"
      elif command -v matchpathcon >/dev/null; then
        chcon "$(matchpathcon -n "$f")" "$t"
      fi
    fi
    # Before coreutils 8.24, sync ignores its arguments and flushes every disk.
    case $(sync --help 2>&1) in
      *FILE*) flush() { sync "$1" 2>/dev/null || sync; } ;;
      *) flush() { dd if=/dev/null of="$2" conv=notrunc,fsync 2>/dev/null || sync; } ;;
    esac
    flush "$t" "$t"
    mv -f -- "$t" "$f"
    flush "${d:-/}" "$f"
    """
        .formatted(
            title(path),
            Shell.quote(absolute(path)),
            size,
            size,
            mode.owner(),
            mode.group(),
            mode.mode());
  }

  private static String title(String path) {
    return path.replaceAll("\\p{Cntrl}", "?");
  }

  private static String absolute(String path) {
    if (!path.startsWith("/") || path.endsWith("/") || path.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("not the absolute path of a file: " + path);
    }
    return path;
  }
}
