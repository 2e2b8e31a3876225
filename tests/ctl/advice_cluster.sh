# shellcheck shell=bash disable=SC2034,SC2154 # variables of run.sh and advice.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The advice about the cluster, about jobs and about the usage is run (advice.sh). Sourced by run.sh.

set_meta() { crm_resource --resource "$1" --meta --set-parameter "$2" --parameter-value "$3" >/dev/null; }

# Pacemaker's reasons: the command takes each away.
advice_of_cluster() {
	local explain=("$vmtwin" explain vm1)
	because() { # TEXT COMMAND: it says so, and no more after the command
		says "${explain[@]}"
		check "explain says '$1'" has_said "$1"
		advised cluster/pacemaker/verdict.c "$2"
		says_no_more "$1" "${explain[@]}"
	}
	look() { # COMMAND
		says "${explain[@]}"
		advised cluster/pacemaker/verdict.c "$1"
	}
	cluster promote monitor
	look 'crm_mon -1rf'
	crm_attribute --type crm_config --name stop-all-resources --update true
	because "are stopped" 'pcs property set stop-all-resources=false'
	set_meta vm1 target-role Stopped
	because "is set to stay off" 'vmtwin start %s'
	cluster stop stop
	pcs -f "$CIB_file" resource disable vm1-mirror-clone
	because "vm1-mirror-clone is disabled" 'pcs resource enable %s'
	cluster promote monitor
	crm_attribute --type crm_config --name maintenance-mode --update true
	because "in maintenance mode" 'pcs property set maintenance-mode=false'
	set_meta vm1 is-managed false
	because "is not managed" 'pcs resource manage %s'
	crm_standby --node h1 --update on
	crm_standby --node h2 --update on
	because "h2 is in standby" 'vmtwin unstandby'
	cluster promote monitor
	crm_attribute --node h1 --name maintenance --update on
	crm_attribute --node h2 --name maintenance --update on
	because "h2 is in maintenance" 'pcs node unmaintenance %s'
	crm_resource --resource vm1 --ban --node h1 >/dev/null 2>&1
	crm_resource --resource vm1 --ban --node h2 >/dev/null 2>&1
	because "is banned" 'pcs resource clear %s'
	cluster promote monitor
	cibadmin --create --scope constraints --xml-text '<rsc_location id="off-h1" rsc="vm1" node="h1" score="-INFINITY"/>'
	cibadmin --create --scope constraints --xml-text '<rsc_location id="off-h2" rsc="vm1" node="h2" score="-INFINITY"/>'
	because "a constraint keeps vm1 off h1" 'pcs constraint delete %s'
	cluster promote failed
	crm_resource --resource vm1 --ban --node h2 >/dev/null 2>&1
	because "start of vm1 failed" 'pcs resource cleanup %s'
	says_source cluster/pacemaker/verdict.c 'pcs resource cleanup %s node=%s'
	said="  $said"
	advised cluster/pacemaker/verdict.c 'pcs resource cleanup %s node=%s'
	cluster
	look 'pcs cluster start %s'
	cluster promote monitor
	sed -i 's/ dc-uuid="1"//' "$CIB_file"
	look 'crm_mon -1'
	cluster promote monitor
	sed -i 's/have-quorum="1"/have-quorum="0"/' "$CIB_file"
	look 'corosync-quorumtool -s'
	cluster promote monitor
	loses_h2
	says "${explain[@]}"
	check "a host that answers is not given up" has_said "h2 answers, but Pacemaker"
	echo unit0.peer.member=no >>"$replay_dir/status"
	says "${explain[@]}"
	sed -i '$d' "$replay_dir/status"
	advised cluster/pacemaker/verdict.c 'vmtwin lost %s'
	cluster promote monitor
	sed -i 's|<nvpair id="score-2"|<nvpair id="end-2" name="terminate" value="true"/>&|' "$CIB_file"
	look 'pcs stonith history'
	cluster promote monitor
	sed -i '/class="stonith"/d' "$CIB_file"
	look 'pcs stonith list'
	cluster start monitor
	says "$vmtwin" status vm1
	advised cluster/pacemaker/verdict.c 'vmtwin explain %s'
	cluster promote start
	crm_resource --resource vm1 --ban --node h2 >/dev/null 2>&1
	because "also when h1 is lost" 'pcs resource clear %s'

	complete_conf
	crm_attribute --type crm_config --name priority-fencing-delay --update 2s
	cibadmin --delete --xpath "//primitive[@id='vm1']"
	look 'vmtwin protect %s'
	check "explain says why" has_said "has no resource vm1"
	cluster promote monitor
	cibadmin --create --scope resources --xml-text '<primitive id="vip" class="ocf" provider="vmtwin" type="vip"/>'
	cibadmin --create --scope constraints --xml-text '<rsc_colocation id="with-vip" rsc="vm1" with-rsc="vip" score="INFINITY"/>'
	cibadmin --modify --scope status --xml-text "$(resource vip start | node 2 h2)"
	says "${explain[@]}"
	check "explain names the address" has_said "together with vip, which is on h2"
	advised cluster/pacemaker/verdict.c 'vmtwin-config apply %s'
	cluster promote monitor
	crm_attribute --type crm_config --name priority-fencing-delay --update 2s
	sed -i 's|<rsc_order .*/>||; s|<rsc_colocation .*/>||' "$CIB_file"
	cibadmin --delete --xpath "//clone"
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	look 'vmtwin protect %s'
	cluster promote monitor
	look 'crm_mon -1rf'
	facts
}

# The unit's file names networks and fence devices, as apply wants them, and corosync runs by it.
complete_conf() {
	printf '%s\n' "ring0 = 10.0.0.2 10.0.0.1" "fence.h1 = fence_ipmilan ip=10.0.0.101 username=admin password_script=/etc/vmtwin/ipmi lanplus=1" \
		"fence.h2 = fence_ipmilan ip=10.0.0.102 username=admin password_script=/etc/vmtwin/ipmi lanplus=1" >>"$units/vm1.conf"
	"$build/vmtwin-config" generate corosync >/etc/corosync/corosync.conf
	"$build/vmtwin-config" generate vmtwind >/etc/vmtwin/vmtwind.conf
}

advice_of_explain() {
	printf 'rc=-2\ntext=not started\n' >"$replay_dir/explain"
	says "$vmtwin" explain vm9
	advised commands/inspect/explain.c 'vmtwin status' "$any_state"
	says env -u CIB_file "$vmtwin" explain vm1
	advised cluster/pacemaker/tools.c 'pcs cluster start'
	printf 'rc=-5\n' >"$replay_dir/explain"
	says "$vmtwin" explain vm1
	advised protocol/ipc/ask_daemon.h 'journalctl -u vmtwind'
	facts
	says env -u CIB_file "$vmtwin" status vm1
	advised monitoring/status/sample.c 'pcs cluster start'
	cluster promote start
	degrade_vm
	printf 'unit0.%s\n' domain=test 'vm-paused=paused by a user' vm-unwatched=qemu:///system >"$work/more"
	cat "$replay_dir/status" >>"$work/more" && mv "$work/more" "$replay_dir/status"
	says "$vmtwin" status vm1
	advised monitoring/status/conditions.c 'virsh %s %s' 1 # the test driver's domain is not paused
	advised monitoring/status/conditions.c 'systemctl status libvirtd virtqemud'
	status_of PRIM SECOND
	printf '%s\n' unit0.vm-no-space=/srv/vm1 unprotected=1 unprotected-names=web/ >>"$replay_dir/status"
	says "$vmtwin" status
	advised monitoring/status/conditions.c 'vmtwin move %s --restart' 1 # nothing moves in a file; the lab's topic full does it
	advised monitoring/status/table.c 'vmtwin protect --help'
	status_of PRIM SECOND
	printf 'unit0.%s\n' vm-runs=1 'hw=1 0 0 1024 1024 2048 1 1 1' >>"$replay_dir/status"
	says "$vmtwin" status
	advised monitoring/status/hardware.c 'vmtwin restart %s' 1 # libvirt does not have this VM; the lab's topic hardware does it
	says "$vmtwin" status vm9
	advised commands/inspect/status.c 'vmtwin status' "$any_state"
	printf 'rc=0\n' >"$replay_dir/status"
	says "$vmtwin" status
	advised commands/inspect/status.c 'vmtwin protect --help'
	status_of PRIM SECOND
	printf '%s\n' 'unit0.file=mode:1 undo:2' 'unit0.peer.file=mode:1 undo:3' >>"$replay_dir/status"
	says "$vmtwin" status
	said=${said/undo=VALUE/undo=off}
	advised monitoring/status/table.c 'vmtwin set %s %s'
	crm_attribute --node h1 --name vmtwin_update --update '1 h2 install 1 900 1 1 apt-get has failed'
	says "$vmtwin" status
	advised monitoring/status/table.c 'vmtwin update' 1 # it is not confirmed; the machines' topic update goes on with it
	crm_attribute --node h1 --name vmtwin_update --delete
	status_of PRIM SECOND
	says "$vmtwin" explain
	advised base/command.c 'vmtwin %s --help'
	says "$vmtwin" log a b
	advised base/command.c 'vmtwin %s --help'
}

advice_of_move() {
	local move=(timeout 60 "$vmtwin" move vm1)
	status_of PRIM SECOND
	says env -u CIB_file "${move[@]}"
	advised cluster/pacemaker/tools.c 'pcs cluster start'
	make_fork
	complete_conf
	cluster promote start
	set_meta vm1 is-managed false
	says "${move[@]}"
	advised commands/job/decide.c 'pcs resource manage %s'
	crm_attribute --type crm_config --name maintenance-mode --update true
	says "${move[@]}"
	advised commands/job/decide.c 'pcs property set maintenance-mode=false'
	sed -i 's/peer.uptodate=1/peer.uptodate=0/' "$replay_dir/status"
	says "${move[@]}"
	advised commands/job/decide.c 'vmtwin status' "$any_state"
	status_of PRIM SECOND
	echo "prefer = h1" >>"$units/vm1.conf"
	says "${move[@]}"
	advised commands/run/move.c 'vmtwin set %s prefer=%s --restart'
	sed -i '/^prefer/d' "$units/vm1.conf"
	printf '%s\n' unit0.ready=yes "unit0.ready-no-live=it has a USB stick" >>"$replay_dir/status"
	says "${move[@]}" # the stand-in for crm_resource refuses it
	check "a move that the cluster refuses says so" has_said "did not accept the move"
	says_source commands/job/mover.c 'pcs resource clear %s'
	advised commands/job/mover.c 'pcs resource clear %s'
	cibadmin --create --scope constraints --xml-text '<rsc_colocation id="apart" rsc="vm1" with-rsc="power" score="-INFINITY"/>'
	cibadmin --create --scope constraints --xml-text '<rsc_location id="there" rsc="power" node="h2" score="INFINITY"/>'
	cibadmin --create --scope constraints --xml-text '<rsc_location id="not-here" rsc="power" node="h1" score="-INFINITY"/>'
	says "${move[@]}"
	advised cluster/pacemaker/verdict.c 'pcs constraint config --full'
	cluster promote start
	printf '%s\n' unit0.peer.ready=yes unit0.peer.ready-manual=1 >>"$replay_dir/status"
	facts
	says "$vmtwin" explain vm1
	advised monitoring/status/outlook.c 'vmtwin force-primary %s' '[01]' # the other host is not lost yet
	status_of PRIM SECOND
	facts
	says "$vmtwin" explain vm1
	advised commands/inspect/explain.c 'vmtwin move %s' 1 # refused as well
	crm_resource --resource vm1 --move --node h2 >/dev/null
	echo unit0.move_percent=30 >>"$replay_dir/status"
	says "$vmtwin" explain vm1
	check "explain leaves the constraint of a running move alone" not has_said "ties it to h2"
	advised commands/inspect/explain.c 'vmtwin status %s' "$any_state"
	status_of PRIM SECOND
	says "$vmtwin" explain vm1
	check "explain names what an earlier move left" has_said "ties it to h2"
	advised commands/inspect/explain.c 'pcs resource clear %s'
	says_no_more "ties it to" "$vmtwin" explain vm1
	says_source commands/job/mover.c 'vmtwin log %s'
	echo "the start failed" >/var/log/vmtwin/vm1.log
	advised commands/job/mover.c 'vmtwin log %s'
	says_source commands/job/mover.c 'vmtwin explain %s'
	advised commands/job/mover.c 'vmtwin explain %s'
}

advice_of_usage() {
	says "$vmtwin" on
	advised commands/table.h 'vmtwin on --help'
	says "$vmtwin" set
	advised commands/table.h 'vmtwin set --help'
	says "$vmtwin" shutdown vm1
	said=${said/stop UNIT/stop vm1}
	advised commands/table.h 'vmtwin stop UNIT'
	says "$vmtwin" grow-disk vm1
	advised commands/table.h 'vmtwin grow-disk vm1 vda 200G' 1 # libvirt does not have this VM
	says "$vmtwin" new
	advised commands/table.h 'vmtwin new --help'
	says "$vmtwin" clone vm1
	advised commands/table.h 'vmtwin clone vm1 vm2' 1
	says "$vmtwin" edit vm1
	advised commands/table.h 'vmtwin edit vm1 -- --edit --boot hd' 1
}

# The lab's topics have these states, and a real corosync. Here no cluster acts, so a change is refused.
advice_of_status_lines() {
	local form
	# shellcheck disable=SC2016 # expanded there
	printf '#!/bin/sh\n[ "$*" = "-s" ]\n' | install /dev/stdin "$work/tools/corosync-cfgtool"
	for form in 'corosync-cfgtool -s' 'pcs stonith status'; do
		says_source monitoring/status/spares.c "$form"
		said="  $said"
		advised monitoring/status/spares.c "$form"
	done
	says_source monitoring/status/conditions.c 'vmtwin restart %s --now'
	advised monitoring/status/conditions.c 'vmtwin restart %s --now' 1
	loses_h2
	echo unit0.peer.member=no >>"$replay_dir/status"
	says_source monitoring/status/missing.c 'vmtwin lost %s'
	said=${said//lost vm1/lost h2}
	advised monitoring/status/missing.c 'vmtwin lost %s'
}

advice_of_forecast() {
	says_source cluster/pacemaker/forecast.c 'crm_simulate --live-check --simulate'
	advised cluster/pacemaker/forecast.c 'crm_simulate --live-check --simulate'
}

# The lab's topics drill and view have these states, and run the commands in them. Here no drill runs, and no worker.
advice_of_drill() {
	local form
	status_of PRIM SECOND
	# shellcheck disable=SC2016 # expanded there
	printf '#!/bin/sh\n[ "$1 $#" = "--attach 2" ]\n' | install /dev/stdin "$work/tools/virt-viewer"
	says "$vmtwin" drill
	advised commands/backups/drill/command.c 'vmtwin drill --help'
	says "$vmtwin" drill --all --keep
	advised commands/backups/drill/command.c 'vmtwin drill --help'
	says "$vmtwin" view vm1
	advised commands/table.h 'vmtwin view vm1 -- ls -l' 1
	says_source commands/backups/drill/command.c 'pgrep -a vmtwin'
	advised commands/backups/drill/command.c 'pgrep -a vmtwin' '[01]'
	says_source commands/backups/drill/command.c 'vmtwin status %s'
	advised commands/backups/drill/command.c 'vmtwin status %s' "$any_state"
	for form in 'vmtwin status' 'vmtwin explain %s' 'vmtwin discard-fork %s --list' 'virt-viewer --attach %s' 'vmtwin drill %s --end' 'vmtwin drill %s --end'; do
		says_source commands/backups/drill/here.c "$form"
		advised commands/backups/drill/here.c "$form" "$([ "$form" = 'vmtwin status' ] && echo "$any_state" || echo 0)"
	done
	says_source commands/backups/drill/here.c 'virsh console %s'
	advised commands/backups/drill/here.c 'virsh console %s' 1 # the test driver has no such domain
}
