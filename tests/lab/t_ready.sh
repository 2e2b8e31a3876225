# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Readiness, and what move, explain, check and the log make of it. t_promise.sh has the many ways to lose it.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

move_says() { says "$2" "$3" on "$1" timeout 200 vmtwin move vm1 "${@:4}"; } # HOST EXIT TEXT [OPTION]
logged() { wait_for 10 says 0 "$2" on "$1" vmtwin log vm1 --local; } # HOST TEXT
attribute_is() { quiet_on "$1" attrd_updater --query --name vmtwin-vm1 --node "$1" | grep -q "$2"; } # HOST TEXT

# libvirt on the secondary still has the definition from when the VM ran there. The unit's counts.
missing_bridge() {
	local starts
	starts=$(boots)
	need "a bridge on $host alone" on "$host" ip link add brnew type bridge
	need "the VM gets it" virsh_on "$host" attach-interface vm1 bridge brnew --model virtio --config
	check "status names it" is_named "$second  *SECOND  *orange .*brnew is not on $second"
	check "a move is refused" move_says "$host" 1 "could not be started on $second.*brnew.*nothing was changed"
	check "the check on $second misses it" says 1 "^error.*brnew is not on this host" on "$second" vmtwin-config check vm1
	check "explain" explains "$host" "^If $host fails now, vm1 does not start on $second: .*brnew"
	check "the log of $host" logged "$host" "$second: not ready: .*brnew"
	check "the node attribute" wait_for 10 attribute_is "$second" "SECOND orange uptodate"
	check "the VM gives it back" virsh_on "$host" detach-interface vm1 bridge --config
	check "green again" becomes_green
	check "the log of $second" logged "$second" "$second: ready again"
	check "the VM has run all the time" test "$(boots)" = "$starts"
}

# Neither a judge that is gone nor a unit that it can't find leaves the last verdict standing.
no_verdict() {
	local judge=/usr/libexec/vmtwin/vmtwin-ready file=/etc/vmtwin/units/vm1.conf
	need "the judge on $second can't be started" on "$second" bash -c 'mv "$1" "$1.away" && kill "$(pgrep -ox vmtwin-ready)"' - $judge
	check "that is a doubt" is_named "$second  *SECOND  *orange .*may not be ready"
	need "it is back" on "$second" mv $judge.away $judge
	check "green again" becomes_green
	need "the unit's file is gone" on "$second" mv $file /root/
	check "that is named" wait_for 20 shows "$host" "$second  *SECOND  *orange .*vm1.conf is missing"
	need "it is back" on "$second" mv /root/vm1.conf $file
	check "green again" becomes_green
}

other_users() {
	local copy="<domain type='qemu'><name>copy</name><memory unit='MiB'>32</memory><os><type>hvm</type></os><devices>
		<disk type='file'><source file='$vm_dir/copy.raw'/><target dev='vda'/></disk></devices></domain>" pid
	need "another VM in the directory" on "$host" bash -c 'truncate -s 1M "$1" && virsh -q create /dev/stdin <<<"$2"' - "$vm_dir/copy.raw" "$copy"
	check "a move is refused" move_says "$host" 1 "qemu.*copy.raw.*nothing was changed"
	need "it is ended" virsh_on "$host" destroy copy
	pid=$(quiet_on "$host" bash -c 'sleep 300 <"$1" >/dev/null 2>&1 & echo $!' - "$vm_dir/copy.raw")
	check "so it is for a process, also on the other host" move_says "$second" 1 "on $host, .*process $pid .sleep.*nothing was changed"
	need "that is ended" on "$host" bash -c 'kill "$1" && rm "$2"' - "$pid" "$vm_dir/copy.raw"
}

# Nobody can know what QEMU's own options need.
start_fails() {
	local options="<commandline xmlns='http://libvirt.org/schemas/domain/qemu/1.0'><arg value='-readconfig'/><arg value='/srv/more.cfg'/></commandline>" mover
	need "a file on $host alone" on "$host" touch /srv/more.cfg
	need "QEMU is told to read it" redefine "$host" "s|</domain>|$options&|"
	need "the unit has that" wait_for 40 is_saved "$host"
	check "the move fails, and says so" move_says "$host" 1 "could not be started on $second, and runs on $host again" --restart &
	mover=$!
	check "meanwhile the VM is shown as starting" wait_for 60 shows "$host" "$second .* starting"
	wait "$mover"
	check "the failure keeps it off $second" is_named "start of vm1 failed on $second"
	need "the option is removed" redefine "$host" '/<qemu:commandline/,/<.qemu:commandline/d'
	check "the recommended command makes it green" follow_advice "$host"
}

# The judge gets a CIB from before the end of a standby, and then the state after it.
standby_has_just_ended() {
	local began
	began=$(now_ms)
	need "the judge's next CIB has a standby" on "$second" bash -c 'mv "$1" /usr/local/lib/ && install /dev/stdin "$1"' - /usr/sbin/cibadmin <<-END
		#!/bin/bash
		[ "\$* \$(</proc/\$PPID/comm)" = "--query vmtwin-ready" ] && mkdir /run/was-stale 2>/dev/null || exec /usr/local/lib/cibadmin "\$@"
		/usr/local/lib/cibadmin --query >/run/stale.xml
		CIB_file=/run/stale.xml crm_attribute --node $second --name standby --update on && cat /run/stale.xml
	END
	check "both hosts have judged" judged "$host"
	check "... $second by that CIB" wait_for 30 on "$second" grep -q 'name="standby"' /run/stale.xml
	check "... and once more" judged "$host"
	check "no constraint was blamed" says_nothing said_at "$second" "$began" 'a constraint, a rule'
	need "cibadmin is back" on "$second" mv /usr/local/lib/cibadmin /usr/sbin/
}

changed_while_off() {
	need "the VM is stopped" pcs_on "$host" resource disable vm1 --wait=90
	check "a move to its own host changes nothing" says 0 "vm1 is on $host already, and off" judged "$host"
	check "they stay green" shows "$second" "$host  *PRIM  *green"
	need "it is changed" virsh_on "$host" desc vm1 --config changed
	check "that is saved" wait_for 30 on "$second" grep -q '<description>changed<' "$store/data/vm1.xml"
	check "they still stay green" throughout 3 shows "$host" "$second  *SECOND  *green"
	need "it is started" pcs_on "$host" resource enable vm1
	check "green again" becomes_green
}

group() {
	need "an address" add_address "$host"
	need "it keeps off $second" pcs_on "$host" resource ban vip "$second"
	need "a group" pcs_on "$host" resource group add svc vip vm1
	need "the cluster is at rest" settled "$host"
	check "a move is refused" move_says "$host" 1 "it needs vip, but vip is banned from $second.*nothing was changed"
	need "the ban is lifted" pcs_on "$host" resource clear vip
	check "a move takes the address along" move_says "$host" 0 "running on $second"
	need "the cluster is at rest" settled "$host"
	check "both stay there" says 0 "vip is running on: $second" on "$host" crm_resource --resource vip --locate
	check "the VM too" vm_runs_on "$second"
	check "no constraint is left" lacks cli- on "$host" cibadmin --query --scope constraints
	need "the group is dissolved" pcs_on "$host" resource ungroup svc
	need "the address is deleted" pcs_on "$host" resource delete vip
	host=$second second=$(other "$second")
}

host=$(vm_host)
second=$(other "$host")
check "explain promises the takeover" explains "$second" "^If $host fails now, vm1 starts on $second after about [0-9]+ s, (or .* VMs, )?and nothing is lost that its guest has flushed\.$"
check "and that the VM stays" explains "$second" "^If $second fails now, vm1 keeps running on $host"
check "without a word on standard error" says_nothing on "$host" sh -c 'vmtwin explain vm1 >/dev/null'
standby_has_just_ended
no_verdict
other_users
group
need "vm1 is ready" vm1_ready
missing_bridge
start_fails
changed_while_off
check "nothing is lost" nothing_lost
