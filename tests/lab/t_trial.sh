# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Trial starts: they find what no rule knows, change nothing, and are in nobody's way.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
readonly hook=/etc/libvirt/hooks/qemu

hook_is() { on "$to" bash -c 'install -D -m 755 /dev/stdin "$1" <<<"#!/bin/sh
$2"' - "$hook" "$1"; }
# libvirt looks for hooks only when it starts or reloads.
libvirt_reloads() { on "$to" kill -HUP "$(service_pid "$to" libvirtd)"; }
tried() { on "$to" timeout 150 vmtwin check vm1 | grep 'trial start of domain vm1'; }
passes() { tried | grep '^ok'; }
trial_runs() { quiet_on "$to" pgrep -f 'guest=vmtwin-trial-vm[1],'; }
unit_as_it_is() {
	local host
	for host in host1 host2; do
		store_sums $host
		on $host bash -c 'cd "$1" && stat -c "%n %u %g %a %Y" ./* && getfattr -m - -d ./*' - "$store/data"
	done
}
# The listener may have come too late for the first one.
saw_a_whole_trial() { passes >/dev/null && wait_for 20 quiet_on "$to" grep -qz 'Started.*Stopped' /run/events; }
events_of_a_trial() {
	on "$to" bash -c 'setsid stdbuf -oL virsh event --event lifecycle --loop --timeout 600 >/run/events 2>&1 </dev/null & echo $! >/run/events.pid'
	wait_for 300 saw_a_whole_trial
	on "$to" bash -c 'kill "$(cat /run/events.pid)"'
	quiet_on "$to" sed -n "s/.*'vmtwin-trial-vm1': \([A-Za-z]*\).*/\1/p" /run/events | sort -u | xargs
}
packets_from_ports() { quiet_on "$to" ip -j -s link show trial0 | jq '.[0].stats64.rx.packets'; }

from=$(vm_host)
to=$(other "$from")

# ---- it changes nothing
for host in host1 host2; do need "a bridge on $host" on $host ip link add trial0 up type bridge; done
need "the definition gets a network card" add_device "$from" "<interface type='bridge'><source bridge='trial0'/><model type='virtio'/></interface>" --config
need "... and the other host has it" wait_for 30 quiet_on "$to" grep -q trial0 "$store/data/vm1.xml"
need "the guest is paused" virsh_on "$from" suspend vm1
before=$(unit_as_it_is)
check "vmtwin check makes a trial" passes
check "... which has opened the image where it is" quiet_on "$to" grep -q "$vm_dir/vm1.qcow2" /var/log/libvirt/qemu/vmtwin-trial-vm1.log
check "... its guest is never resumed" test "$(events_of_a_trial)" = "Shutdown Started Stopped Suspended"
check "... sends no packet" test "$(packets_from_ports)" = 0
check "... and leaves bytes, owners and labels as they were" diff <(echo "$before") - <<<"$(unit_as_it_is)"
need "the guest is resumed" virsh_on "$from" resume vm1
need "the card is removed" redefine "$from" '/<interface/,/<\/interface>/d'
need "... on the other host too" wait_for 30 denies quiet_on "$to" grep -q trial0 "$store/data/vm1.xml"
for host in host1 host2; do on $host ip link delete trial0; done
# The pause is reported until the next monitor, and would hide what follows.
need "the cluster has seen that the guest runs" becomes_green

# ---- a hook that fails
need "a hook on $to calls a missing program" hook_is '[ "$2" != prepare ] || exec /usr/local/sbin/forward-ports'
need "libvirt reloads" libvirt_reloads
check "both hosts show libvirt's whole reason by themselves" is_named "$to .*not ready: a trial start on $to has failed"
check "... to its end" grep 'Hook script execution failed.*forward-ports: not found' <<<"$(health "$from" text)"
check "... a move is refused" says 1 'a trial start.*nothing was changed' on "$from" timeout 120 vmtwin move vm1
check "... and status advises another trial" test "$(health "$from" command) on $(health "$from" host)" = "vmtwin check vm1 on $to"
need "the program is installed" on "$to" install -m 755 /bin/true /usr/local/sbin/forward-ports
check "... that trial passes" passes
check "... and makes it green" becomes_green

need "a hook that fails for vm1 alone" hook_is '[ "$1 $2" != "vm1 prepare" ] || exec /usr/local/sbin/ports-of-vm1'
check "no trial can see that" passes
check "a move fails" says 1 'Hook script' on "$from" timeout 120 vmtwin move vm1
check "... and $to says so" is_named "$to .*may not be ready: the VM's last move to $to has failed"
check "... with libvirt's whole reason" grep 'ports-of-vm1: not found' <<<"$(health "$from" text)"
need "the hook is corrected" hook_is :
check "... and it turns green by itself" becomes_green

if [ "$VT_SOAK" = yes ]; then
	need "trial_start = no" on "$to" bash -c 'echo "trial_start = no" >>/etc/vmtwin/vmtwind.conf'
	need "a hook that records its calls" hook_is 'echo "$1" >>/run/hook-calls'
	check "vmtwin check makes no trial" lacks 'trial start of domain vm1' on "$to" timeout 150 vmtwin check vm1
	outlast 10000 # twice the calm that a trial waits for
	check "... nor does readiness" denies on "$to" test -e /run/hook-calls
	need "the key is removed" on "$to" sed -i /trial_start/d /etc/vmtwin/vmtwind.conf
	check "... and the trial is made up for" wait_for 60 on "$to" grep -q vmtwin-trial-vm1 /run/hook-calls
fi

# ---- a takeover does not wait for it
reads=$(founds)
need "a hook that keeps the copy open" hook_is '[ "$1 $2" != "vmtwin-trial-vm1 started" ] || while [ ! -e /run/go-on ]; do sleep 1; done'
need "a trial runs" wait_for 60 trial_runs
lab power-cut "$lab_name" "$from"
check "the VM starts beside it after a power cut" wait_for 55 eval 'qemu_of $to && trial_runs'
on "$to" touch /run/go-on
need "... and reads everything back" read_back $((reads + 1)) "$start_limit_s"
check "the trial ends" wait_for 30 denies trial_runs
need "the hook is removed" on "$to" rm "$hook" /run/go-on /usr/local/sbin/forward-ports
need "libvirt reloads" libvirt_reloads
check "PRIM and SECOND green" becomes_green
check "$(verdict)" nothing_lost
