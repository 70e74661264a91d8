systemctl start NetworkManager.service firewalld.service
nmcli connection add type ethernet con-name site ifname eth0 ipv6.method ignore ipv4.method manual \
  ipv4.addresses "$(ip -4 -o address show dev eth0 | awk '{print $4}')" ipv4.gateway 10.200.70.1 ipv4.dns 10.200.70.1
nmcli connection up site
firewall-cmd --state
