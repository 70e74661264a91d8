# shellcheck shell=sh
# Takes the kernel settings and modules out of the files that kubegraft wrote them to, and puts back the lines that
# they replaced. mend.sh has recorded each: file, line and old line, with tabs between them. A line that somebody has
# changed since then stays.
. ../step/lock-files.sh
record=/var/lib/kubegraft/settings
[ -f "$record" ] || exit 0
tab=$(printf '\t')

# back FILE LINE OLD
back() (
  lock_files
  grep -qsxF -e "$2" "$1" || return 0
  cp -p "$1" "$1.new" || return 1
  while IFS= read -r each || [ -n "$each" ]; do
    if [ "$each" != "$2" ]; then
      printf '%s\n' "$each"
    elif [ -n "$3" ]; then
      printf '%s\n' "$3"
    fi
  done <"$1" >"$1.new" && mv -f "$1.new" "$1" || return 1
  case $1 in
    *.d/*) grep -qv '^# Written by kubegraft' "$1" || rm -f "$1" ;;
  esac
)

# The last change first.
sed '1!G;h;$!d' "$record" | while IFS=$tab read -r file line old; do
  back "$file" "$line" "$old" || exit 1
done && rm -f "$record"
