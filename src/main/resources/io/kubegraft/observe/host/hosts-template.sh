# shellcheck shell=sh
# hosts_template: the file from which cloud-init writes /etc/hosts anew at every boot, if it does.
hosts_template() (
  [ ! -e /etc/cloud/cloud-init.disabled ] || exit 0
  # Its own templates name themselves.
  family=$(sed -n 's,^#.*/cloud/templates/hosts\.\([a-z]*\)\.tmpl.*,\1,p' /etc/hosts 2>/dev/null | head -n 1)
  if [ -z "$family" ] && grep -qsiE "^[\"']?manage_etc_hosts[\"']? *: *[\"']?(true|yes|on|1|template)" \
    /etc/cloud/cloud.cfg /etc/cloud/cloud.cfg.d/*.cfg /var/lib/cloud/instance/*cloud-config.txt; then
    case $(grep -sE '^ID(_LIKE)?=' /etc/os-release) in
      *debian* | *ubuntu*) family=debian ;;
      *suse*) family=suse ;;
      *) family=redhat ;;
    esac
  fi
  [ ! -f "/etc/cloud/templates/hosts.$family.tmpl" ] || echo "/etc/cloud/templates/hosts.$family.tmpl"
)
