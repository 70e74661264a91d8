# udev comes with NetworkManager, and the devices that it would see are the machine's. Where /sys is read-only,
# NetworkManager does not wait for udev.
systemctl --quiet mask systemd-udevd.service systemd-udevd-control.socket systemd-udevd-kernel.socket systemd-udev-trigger.service
mkdir -p /etc/systemd/system/NetworkManager.service.d
printf '[Service]\nReadOnlyPaths=/sys\n' >/etc/systemd/system/NetworkManager.service.d/lab.conf
