# The files of two Debian packages become RPM packages with Red Hat's names; the libraries that they need stay installed.
mkdir -p /etc/rpm
echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros.lab
work=$(mktemp -d)
cd "$work"
for names in iptables=iptables conntrack=conntrack-tools; do
  deb=${names%=*} name=${names#*=}
  apt-get download -q "$deb"
  dpkg -x "$deb"_*.deb "$name"
  if [ "$name" = iptables ]; then
    for tool in ip{,6}tables{,-save,-restore}; do ln -s xtables-nft-multi "$name/usr/sbin/$tool"; done
  fi
  {
    printf 'Name: %s\nVersion: 1\nRelease: 1\nSummary: %s\nLicense: GPL\nAutoReqProv: no\n%%description\n%%files\n' "$name" "$name"
    find "$name" ! -type d -printf '/%P\n'
  } >"$name.spec"
  rpmbuild -bb --buildroot "$work/$name" --define "_topdir $work/top" --define '_rpmdir /srv/rpms' --define '_build_id_links none' "$name.spec"
done
cd /
rm -rf "$work"
createrepo_c /srv/rpms
dpkg --purge --force-depends iptables conntrack
mkdir -p /etc/yum.repos.d /etc/dnf/vars
printf '[site]\nname=site\nbaseurl=file:///srv/rpms\ngpgcheck=0\n' >/etc/yum.repos.d/site.repo
echo 9 >/etc/dnf/vars/releasever
rm -f /etc/os-release /etc/debian_version /usr/bin/apt* /usr/bin/dpkg*
printf 'NAME="Rocky Linux"\nPRETTY_NAME="Rocky Linux 9 (a stand-in)"\nID=rocky\nID_LIKE="rhel centos fedora"\nVERSION_ID=9\n' >/etc/os-release
