# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: watch
# Every action of the console, by clicks, and pictures of every view in $pictures.
# The page is always that of the host on which a command has to go to the other one, if it can.

readonly state_file=/run/vmtwin-watch/state.json

everyday_actions() {
	scenario "the console's actions"
	need "login" page_login "$secondary" admin
	need "an array of $primary is degraded" host "$primary" 'mount -t tmpfs block /sys/block && install -D <(echo 1) /sys/block/md0/md/degraded'
	check "the page names it, and what to do" page sees dd "/dev/md0.*vmtwin standby $primary"
	looks_well disk
	need "it is rebuilt" on "$primary" umount /sys/block
	check "vm1's page, by keyboard" page open vm1
	check "it has the VM's disk" page sees li '^Disk vda [0-9.]+ .iB, takes'
	check "the link leads to the VM's host" says 0 "^https://$primary:9090/machines#/vm\?name=vm1&connection=system\$" page link '#console'
	check "verify" clicks "Verify: vm1" "vmtwin on $primary verify vm1" same
	check "the page knows its result" page sees dd ': equal'
	check "mode: its dialog, by keyboard" page askByKey "Change mode: vm1"
	check "mode: async" page choose async
	looks_well dialog
	check "mode" dialog_runs "vmtwin set vm1 mode=async"
	check "the page has it" page sees dd '^async$'
	check "and back" eval 'page ask "Change mode: vm1" && page choose sync && dialog_runs "vmtwin set vm1 mode=sync"'
	check "support archive" eval 'page ask "Support archive: vm1" && page download "$lab_dir/support.tar.gz"'
	looks_well output
	check "it has both hosts" says 0 "$primary/events.json" tar -tzf "$lab_dir/support.tar.gz"
	check "the dialog is closed" page close
	check "move" clicks "Move: vm1" "vmtwin move vm1 $secondary --live"
	check "the page follows" page sees .banner "Running on $secondary"
	check "the link opens the VM in cockpit-machines" page follow '#console' '^Overview$'
	check "a job goes on when its dialog is closed" eval 'page ask "Move: vm1" && page ask Move && page close && page sees .jobs Running'
	check "stop, in the middle of it" clicks "Stop: vm1" "vmtwin stop vm1"
	check "the move ends" page sees .jobs 'Failed|Done'
	check "the page says so" page sees .headline '^Stopped$'
	check "start" clicks "Start: vm1" "vmtwin start vm1"
	check "the overview" page open "Mirrored virtual machines"
	check "standby" clicks "Standby: $secondary" "vmtwin standby $secondary"
	check "the page says one copy" page sees td.verdict 'One copy'
	looks_well standby
	check "unstandby" clicks "Unstandby: $secondary" "vmtwin unstandby $secondary"
	settled
	check "no error in the page" page unharmed
}

protect_by_click() {
	need "a VM with markup in its name" idle_vm_make "$markup" /var/lib/libvirt/images
	need "login" page_login host2 admin
	check "its name is text" page sees li '<img src=x onerror=alert\(1\)> "& on host1 only'
	check "protect: its dialog" eval 'page ask "Protect: $markup" && page type vm1'
	check "a refusal, and the page says why" says 0 'Failed.*vmtwin protect: ' eval 'page run && page close'
	check "protect: with another name" eval 'page ask "Protect: $markup" && page type vm2'
	need "protect" dialog_runs "vmtwin protect --unit vm2 '$markup'"
	check "none of it became an element" says 0 '^0$' page count img
	need "it is stopped quickly" type_line host1 "vmtwin set vm2 stop_tries=1 stop_interval=1"
	need "it is started" type_line host1 "vmtwin start vm2"
	told_once "all of this was planned work"
}

mirror() { host host1 "pcs resource $1 vm2-mirror-clone $2 && crm_resource --wait"; } # ban|clear HOST
decides() { # BUTTON COMMAND
	page ask "$1" && page choose "$(cut -d" " -f3 <<<"$2")" && page sees 'dialog .scroll' "May this host's data be used" && page type vm || return 1
	[ "$(page count '#run:disabled')" = 1 ] || { echo "it can be run without the unit's name"; return 1; }
	page type vm2 && page looks "$pictures/decision" && dialog_runs "$2"
}

# host1 goes on alone and stops. Then host2 is forced.
fork_by_click() {
	local began_ms
	need "vm2 is stopped on host1" type_line host1 "vmtwin move vm2 host1 && vmtwin stop vm2"
	need "its mirrors stop, host1's last" eval 'mirror ban host2 && mirror ban host1'
	need "host2's starts" mirror clear host2
	need "vm2's page on host1" eval 'page_login host1 admin && page open vm2'
	need "host2 waits" page sees li 'host2WAIT'
	need "force-primary" decides "Force primary: vm2" "vmtwin on host2 force-primary vm2 --yes"
	need "host2 is alone" page sees li 'host2ALONE'
	began_ms=$(now_ms)
	need "host1's mirror starts" mirror clear host1
	alarm fork "$began_ms" 'fork \(vm2\)' 'Both are kept'
	need "vm2's page on host2" eval 'page_login host2 admin && page open vm2 && page sees .headline Fork'
	looks_well fork
	need "the fork is decided" decides "Decide the fork: vm2" "vmtwin on host1 discard-fork vm2 --yes"
	all_clear fork 'fork \(vm2\)'
	check "host1's branch is kept" says 0 'vm2.fork-' on host1 vmtwin discard-fork vm2 --list --brief
	need "vm2 is started" type_line host1 "vmtwin start vm2"
	told_once fork
}

# These hosts could not run thirty: the real state is multiplied, and given some troubles.
thirty() {
	on host1 cat "$state_file" | jq --arg markup "$markup" '.units[0] as $u | .time = (now | floor) | .written = .time |
		.units = [range(30) as $i | $u | .unit = ["erp", "mail", "files", "print", "patient-records-archive", "web"][$i % 6] + "\($i / 6 + 1 | floor)"] |
		.units[3] |= (.copies = 1 | .hosts[1] += {colour: "orange", uptodate: false, progress: 43, eta_s: 740, total_bytes: 2e11, done_bytes: 8.6e10,
			bytes_per_s: 1.1e8} | .health = {colour: "orange", host: .hosts[1].host, text: "resynchronising this host from \(.hosts[0].host)"}) |
		.units[10] |= (.hosts[1].colour = "orange" | .health = {colour: "orange", host: .hosts[1].host,
			text: "libvirt\u0027s network \($markup) is not active", command: "virsh net-start lan"}) |
		.units[20] |= (.vm = {state: "off", colour: "orange", stays_off: true} | .health.colour = "orange")' >"$lab_dir/host1/root/thirty.json" &&
		host host1 "install -m 644 thirty.json $state_file.new && mv $state_file.new $state_file"
}

many_and_old() {
	local keeper
	need "vm1 runs on host1" type_line host1 "vmtwin move vm1 host1"
	need "login" page_login host1 admin
	need "it is safe" page sees .headline '^Safe$'
	need "vmtwin-watch is stopped" on host1 systemctl stop vmtwin-watch
	check "the page says that its data is old" page sees .banner 'Not knownvmtwin-watch on this host has not answered'
	looks_well old
	while thirty; do let_run 3; done &
	keeper=$!
	check "thirty VMs" page sees tbody 'Resync 43%.*104.9 MiB/s · ETA 12 min'
	check "a message with markup is text" page sees tbody 'network <img src=x'
	looks_well thirty
	check "one of them" page open print1
	looks_well resync
	kill $keeper
	need "vmtwin-watch is started" on host1 systemctl start vmtwin-watch
	check "no error in the page" page unharmed
}

browser_start
for part in ${VT_PARTS:-everyday_actions protect_by_click fork_by_click many_and_old}; do "$part"; done
