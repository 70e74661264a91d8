# shellcheck shell=bash
# shellcheck disable=SC2034  # its words are used by the files that are read after it
# The site (`lab up --site`): what is made for it, and its servers. They run on the controller's side of the lab's
# network, which leads nowhere else.

SITE_MAKER=kubespray-site
SITE_REGISTRY=registry.site.test
SITE_PACKAGES=(apparmor ipset ipvsadm)

is_site() { [ "$MAKER" = "$SITE_MAKER" ]; }

# The site has a base and images of its own, made from the plain ones.
site_names() {
  local make=$LAB_DIR/make lib=$LAB_DIR/lib files=$LAB_DIR/files
  SITE_PROGRAMS=$(site_programs_name)
  BASE=site-base-$(key_of "$PLAIN_BASE" "$(hash_of "$make/site-base.sh" "$make/flavour.sh" "$files/site/base")")
  IMAGES=site-images-$ERA-$(key_of "$PLAIN_IMAGES" "$SITE_PROGRAMS" "$(hash_of "$make/site-images.sh" "$lib/image.sh" "$files/site/images")")
  SITE_SERVICES=site-services-$(key_of "$BASE" "$ERA_COREDNS" "$SITE_REGISTRY ${SITE_PACKAGES[*]}" \
    "$(hash_of "$make/site-services.sh" "$lib/image.sh" "$lib/packages.sh")")
  export SITE_SERVICES
}

site_make_hosts() {
  # A saved cluster trusts the CA that it was made with, and no new one.
  [ -d "$CACHE/$SITE_SERVICES" ] || discard "$CACHE/$START"
  artefact "$BASE" "base file system of the site's hosts" "$LAB_DIR/make/site-base.sh" "$CACHE/$PLAIN_BASE/root"
  artefact "$SITE_SERVICES" "the site's registry, proxy and packages" "$LAB_DIR/make/site-services.sh" "$CACHE/$BASE/root"
}

site_programs_name() { echo "site-programs-$(hash_of "$LAB_DIR/make/site-programs.sh" "$LAB_DIR/programs/site")"; }

site_make_programs() {
  SITE_PROGRAMS=$(site_programs_name)
  [ -d "$CACHE/$SITE_PROGRAMS" ] || go_get
  artefact "$SITE_PROGRAMS" 'flanneld and metrics-server from their Go modules' "$LAB_DIR/make/site-programs.sh"
}

site_make_images() {
  site_make_programs
  artefact "$IMAGES" 'container images of the site' "$LAB_DIR/make/site-images.sh" "$CACHE/$PLAIN_IMAGES" "$CACHE/$SITE_PROGRAMS"
}

site_up() {
  local services=$CACHE/$SITE_SERVICES files=$LAB_DIR/files/site/servers
  mkdir -p "$RUN/site"
  site_server resolver "$services/coredns" -conf "$files/Corefile"
  site_server registry env -C "$services" debian/usr/bin/docker-registry serve "$files/registry.yml"
  site_server packages "$(find "$services/debian" -name busybox -type f -perm -u+x | head -n1)" httpd -f -p 127.0.0.1:80 -h "$services/packages"
  # Only the proxy knows the name of the package repository, and only it reaches that address.
  # shellcheck disable=SC2016
  site_server proxy unshare --mount --propagation private sh -c \
    'mount --bind "$1/hosts" /etc/hosts && mount --bind "$1/resolv.conf" /etc/resolv.conf && exec "$2" -d -c "$1/tinyproxy.conf"' - \
    "$files" "$services/debian/usr/bin/tinyproxy"
  wait_until 30 site_listens || fail "a server of the site does not listen: $(tail -n3 "$RUN"/site/*.log)"
}

# site_server NAME COMMAND...: it runs until the lab's network goes (network_down).
site_server() {
  local name=$1
  shift
  setsid env -i PATH="$PATH" nsenter --net="/run/netns/$LAB_NAME" "$@" </dev/null >"$RUN/site/$name.log" 2>&1 9>&- &
  pid_stamp $! >"$RUN/site/$name.pid"
}

site_listens() { [ "$(nsenter --net="/run/netns/$LAB_NAME" ss -Hltn | grep -cE ':(53|80|3128|5000) ')" = 4 ]; }

site_has_metrics() { host_kubectl top nodes --no-headers | awk -v n="${#LAB_CLUSTER[@]}" '{print} $2 ~ /m$/ {n--} END {exit n != 0}'; }
