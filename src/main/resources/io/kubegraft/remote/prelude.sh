# shellcheck shell=sh
# Before every script. A loop that waits multiplies its count by $timeout_factor (--timeout-factor).
# sudo often leaves out the folders in which Kubespray puts its programs.
PATH=/usr/local/bin:/opt/bin:$PATH
