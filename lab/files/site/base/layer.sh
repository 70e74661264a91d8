# The package has made it a link into /run; hosts get that link with their own files.
rm -f /etc/resolv.conf
touch /etc/resolv.conf
# The lab sets up eth0 from outside, so nobody tells systemd-resolved of the link's server, as DHCP or netplan would.
cat >/etc/systemd/system/lab-link-dns.service <<'END'
[Unit]
Description=The site's DNS server for eth0
Wants=systemd-resolved.service
After=systemd-resolved.service dbus.service
Before=containerd.service kubelet.service ssh.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/bin/resolvectl dns eth0 10.200.70.1

[Install]
WantedBy=multi-user.target
END
systemctl --quiet enable systemd-resolved.service lab-link-dns.service
