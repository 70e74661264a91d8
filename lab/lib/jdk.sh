# shellcheck shell=bash
# A JDK 25 and Maven: this machine's own, or those that its apt has.

# Prints the directory of the JDK that ./kubegraft would use.
jdk_25() (
  # shellcheck source=/dev/null
  . "$(dirname "${BASH_SOURCE[0]}")/../../dist/start"
  java_25 javac
)

# jdk_apt_install PACKAGE: fails unless this is root, and apt has the package.
jdk_apt_install() {
  [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null && debian_update && apt-cache show "$1" >/dev/null 2>&1 && debian_install "$1"
}

# Installs what the build lacks, or says how to.
jdk_get() {
  if ! jdk_25 >/dev/null && ! jdk_apt_install openjdk-25-jdk-headless; then
    cat >&2 <<'END'
Error: no JDK 25 was found in JAVA_HOME, on PATH, in /usr/lib/jvm, ~/.sdkman or /opt, and none could be installed:
       that needs root, and an apt that has one (Debian 13 does, Debian 12 does not).
Next: sudo apt-get install openjdk-25-jdk-headless
      or unpack any JDK 25, such as Temurin, and: export KUBEGRAFT_JAVA_HOME=/path/to/jdk-25
END
    return 1
  fi
  if ! command -v mvn >/dev/null && ! jdk_apt_install maven; then
    printf '%s\n' 'Error: Maven is not installed.' 'Next: sudo apt-get install maven   # or: sudo dnf install maven' >&2
    return 1
  fi
}
