# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# A VM has the local time in its clock, as virt-manager sets it for Windows, and only one host has been given the time zone. Status
# and check say so, and after their advice the guest finds the same time on both hosts.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
hour_on() { virsh_on "$1" qemu-monitor-command vm1 '{"execute":"qom-get","arguments":{"path":"/machine","property":"rtc-time"}}' | jq .return.tm_hour; }

host=$(vm_host)
to=$(other "$host")
need "$host is in Tokyo" on "$host" ln -sf /usr/share/zoneinfo/Asia/Tokyo /etc/localtime
need "that does not matter yet" judged "$host"
check "both hosts are green" is_green
need "the clock has the local time" redefine "$host" "s/<clock offset='utc'/<clock offset='localtime'/"
need "the VM is restarted" on "$host" timeout 120 vmtwin restart vm1
before=$(hour_on "$host")
check "status names the zones" is_named "and Asia/Tokyo on $host.*timedatectl set-timezone Asia/Tokyo. on $to"
check "so does check" says 0 'time zone is .* Asia/Tokyo' on "$to" bash -c 'timeout 120 vmtwin check; :'
need "$to is in the same time, by another name" on "$to" ln -sf /usr/share/zoneinfo/Asia/Seoul /etc/localtime
check "both hosts are green again" becomes_green
need "it is started on $to" on "$host" timeout 120 vmtwin move vm1 --restart
check "its clock has the same hour" test $((($(hour_on "$to") - before + 24) % 24)) -le 1
