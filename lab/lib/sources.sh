# shellcheck shell=bash
# Where the lab's binaries come from. --source selects a list of providers for each group of lab/programs, and
# make/binaries/PROVIDER.sh gets the group.

SOURCES=(auto releases distribution compile)
LAB_SOURCE=${LAB_SOURCE:-compile}
# Exit codes of a provider that let `auto` try the next one. Any other failure, such as a wrong checksum, stops the lab.
EXIT_NOT_OFFERED=69
EXIT_UNREACHABLE=75

# source_choose SOURCE: that source, else the environment's, else the running lab's.
source_choose() {
  local running=''
  [ ! -e "$RUN/source" ] || running=$(<"$RUN/source")
  LAB_SOURCE=${1:-${KUBEGRAFT_LAB_SOURCE:-${running:-compile}}}
  [[ $LAB_SOURCE != *' '* && " ${SOURCES[*]} " = *" $LAB_SOURCE "* ]] || fail "unknown source '$LAB_SOURCE'; use one of: ${SOURCES[*]}"
}

# distribution_of GROUP: the distribution that has a build of the group, if any.
distribution_of() {
  case $1 in
    runc-* | cni-plugins-*) echo apt ;;
    *) if [ -e "$LAB_DIR/programs/$1/conda-version" ] && command -v micromamba >/dev/null; then echo conda; fi ;;
  esac
}

# providers_of GROUP: in the order to try them. Only `auto` has several, so tests always get the same binaries.
providers_of() {
  local distribution
  distribution=$(distribution_of "$1")
  case $LAB_SOURCE in
    auto) echo "releases $distribution compile" ;;
    distribution) echo "${distribution:-compile}" ;;
    *) echo "$LAB_SOURCE" ;;
  esac
}

# provided_name GROUP PROVIDER: the directory in the cache.
provided_name() { echo "$1-$2-$(hash_of "$LAB_DIR/make/binaries/$2.sh" "$LAB_DIR/programs/$1")"; }

# part_name GROUP: the first provider's directory that is in the cache, else the last provider's.
part_name() {
  local provider name
  for provider in $(providers_of "$1"); do
    name=$(provided_name "$1" "$provider")
    [ ! -d "$CACHE/$name" ] || break
  done
  echo "$name"
}

# release_site GROUP: mirrors are set with Kubespray's variable names.
release_site() {
  case $1 in
    kubernetes-*) echo "${dl_k8s_io_url:-https://dl.k8s.io}" ;;
    *) echo "${github_url:-https://github.com}" ;;
  esac
}

without_credentials() { sed -E 's|://[^/ ]*@|://|g'; }

# provider_title GROUP PROVIDER
provider_title() {
  case $2 in
    releases) release_site "$1" | without_credentials ;;
    conda) echo conda-forge ;;
    apt) echo "this machine's apt mirror" ;;
  esac
}

# Gets the groups of the era that the cache lacks. Prebuilt ones come first, so a bad source is reported within seconds.
get_binaries() {
  download_binaries
  compile_binaries
}

# Leaves the other groups in TO_COMPILE, with Kubernetes last: the small ones calibrate the estimate of the time left.
download_binaries() {
  local group
  local -A unreachable=()
  TO_COMPILE=()
  for group in "${ERA_GROUPS[@]}"; do
    [ -d "$CACHE/$(part_name "$group")" ] || get_prebuilt "$group"
    [ -d "$CACHE/$(part_name "$group")" ] || TO_COMPILE=("$group" "${TO_COMPILE[@]}")
  done
  for group in "${TO_COMPILE[@]}"; do
    if [ "$LAB_SOURCE" != compile ] && [ -e "$LAB_DIR/programs/$group/conda-version" ] && ! command -v micromamba >/dev/null; then
      say "micromamba is not on PATH, so Kubernetes is compiled. If you have it, this is 5 to 10 minutes faster:
     sudo env \"PATH=\$PATH\" ${LAB_COMMAND:-lab/lab up} --source $LAB_SOURCE"
    fi
  done
  [ ${#TO_COMPILE[@]} = 0 ] || go_get
}

compile_binaries() {
  local group
  for group in "${TO_COMPILE[@]}"; do
    artefact "$(part_name "$group")" "compiling ${group%-*} $(group_version "$group")" "$LAB_DIR/make/binaries/compile.sh" "$group"
  done
}

# get_prebuilt GROUP: from the first provider that has it, if any does.
get_prebuilt() {
  local group=$1 provider from name next
  for provider in $(providers_of "$group"); do
    [ "$provider" != compile ] || break
    from=$(provider_title "$group" "$provider")
    [ -z "${unreachable[$from]:-}" ] || continue
    name=$(provided_name "$group" "$provider")
    try_artefact "$name" "${group%-*} from $from" "$LAB_DIR/make/binaries/$provider.sh" "$group"
    [ ! -d "$CACHE/$name" ] || return 0
    say "${group%-*}: $(tail -n1 "$LOGS/$name.log" | without_credentials | tr -d '[:cntrl:]')"
    case $LAB_SOURCE-$PART_EXIT in
      "auto-$EXIT_UNREACHABLE")
        unreachable[$from]=yes
        say "skipping $from"
        ;;
      "auto-$EXIT_NOT_OFFERED") ;;
      *)
        next=compile
        [ "$provider" != releases ] || next=distribution
        fail "nothing of this download was kept; its log is $LOGS/$name.log
Next: ${LAB_COMMAND:-lab/lab up} --source $next"
        ;;
    esac
  done
}
