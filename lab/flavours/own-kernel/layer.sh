# The kernel has cgroup v2, which needs no remount.
systemctl disable lab-cgroup.service

# nsenter can't enter another kernel, so `lab sh` gets an sshd of its own. Tests read the log of the usual one.
cat >/etc/systemd/system/lab-shell.service <<'END'
[Service]
ExecStartPre=mkdir -p /run/sshd
ExecStart=/usr/sbin/sshd -D -f /dev/null -p 2200 -o LogLevel=ERROR -o PidFile=none
KillMode=process

[Install]
WantedBy=multi-user.target
END
systemctl enable lab-shell.service

# The lab's pods ignore SIGTERM, and a shutdown would wait 90 s for them.
mkdir -p /etc/systemd/system.conf.d
printf '[Manager]\nDefaultTimeoutStopSec=10s\n' >/etc/systemd/system.conf.d/lab.conf
