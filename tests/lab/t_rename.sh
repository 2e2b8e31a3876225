# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM gets another name, and keeps its data, settings, snapshot and backups, and its place in the settings that name it.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"

host=$(vm_host)
typed() { job "$(other "$host")" "$@"; }
inodes() { on_both stat -c %i "$store/data/vm1.qcow2"; }
app_pid() { on "$(app_host)" cat /run/libvirt/qemu/app.pid; }
names_on() { virsh_on "$1" list --all --name | grep -v -e '^app$' -e '^vmtwin-trial' | xargs; } # HOST
is_green_as() { are_equal 2 "$(job host1 status "$1" | grep -c green)"; }                       # UNIT

need "a unit that starts after it" app_up host1 "start_after = vm1" "stop_tries = 1"
need "that one runs" wait_for 120 app_runs
need "both hosts' libvirt know the VM" eval 'job "$host" move vm1 && job "$host" move vm1 && becomes_green'
need "a setting" typed set vm1 restarts=7
use_engine borg
need "backups name it" on_both bash -c 'printf "%s\n" "every = 12h, VM1/30min" "skip_disks = vm1/vdz vm11/vda" >>/etc/vmtwin/backup.conf'
back_up
need "a snapshot" typed snapshot vm1

check "the name of another unit is refused" says 1 'the unit app, or its VM, has that name' typed rename vm1 APP
need "a constraint by hand" pcs_on host1 constraint location add mine vm1 "$host" 10
check "it is not lost" says 1 'mine names it.*nothing was changed' typed rename vm1 erp
need "that is removed" pcs_on host1 constraint remove mine
check "the VM was not stopped for these" are_equal 1 "$(founds)"

before=$(inodes) pid=$(app_pid) began=$SECONDS
need "it is renamed" says 0 'is called ERP 1 now, and its unit erp-1' typed rename vm1 'ERP 1'
note "that took $((SECONDS - began)) s"
check "its guest has all its data" eval 'read_back 2 && nothing_lost'
check "it runs where it ran" domain_runs_on "$host" 'ERP 1'
check "it is green" is_green_as erp-1
check "nothing was copied" are_equal "$before" "$(inodes)"
for one in host1 host2; do check "libvirt on $one knows only the new name" are_equal 'ERP 1' "$(names_on $one)"; done
check "the old unit is gone" says 4 . job host1 status vm1
check "the cluster has forgotten it" lacks 'id="vm1|"vm1"' on host1 cibadmin --query --scope configuration
check "it has its setting" says 0 'restarts = 7' typed set erp-1
check "the other unit follows it" on_both grep -qx 'start_after = erp-1' /etc/vmtwin/units/app.conf
check "... in the cluster too" says 0 order-erp-1-app-start_after on host1 cibadmin --query --scope constraints
check "... and was not restarted" are_equal "$pid" "$(app_pid)"
check "its rhythm of backups stays" on_both grep -qx 'every = 12h, erp-1/30min' /etc/vmtwin/backup.conf
check "... and its skipped disk" on_both grep -qx 'skip_disks = erp-1/vdz vm11/vda' /etc/vmtwin/backup.conf
check "its backup is listed" says 0 "$point" typed backup --list erp-1
check "its log goes on" says 0 'vmtwin snapshot vm1' typed log erp-1 -n 500
check "its snapshot can be reverted to" typed revert erp-1 --yes
check "it keeps its name in that" domain_runs_on "$host" 'ERP 1'
check "its backup can be restored" typed restore erp-1 --yes

need "it is off" typed stop erp-1
need "libvirt gets a snapshot of it" virsh_on "$host" snapshot-create-as 'ERP 1' mine
check "only the case of its name changes" typed rename 'ERP 1' ERP-1
check "it gets its first name back" typed rename erp-1 vm1
check "it stays off" denies vm_runs_on "$host"
check "libvirt's snapshot can be reverted to" virsh_on "$host" snapshot-revert vm1 mine
reads=$(founds)
check "it starts" eval 'typed start vm1 && read_back $((reads + 1))'
check "both are green" becomes_green

need "the other host goes into standby" job "$host" standby "$(other "$host")"
check "a renaming waits only for its VM" says 0 'web: running' job "$host" rename vm1 web
check "both are green after the standby" eval 'job "$host" unstandby "$(other "$host")" && job "$host" rename web vm1 && becomes_green'
