# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154,SC2317 # sourced after lib/session.sh; parts are called by their names
# After: readme
# The default site does no worse than one plain KVM host: what such a host lives through ends no guest here either. vm1 runs on host1, and
# vm2 on host2. VT_PARTS names some of the parts, with arguments behind colons: switch_away:45:20.

# shellcheck source=SCRIPTDIR/lib/harm.sh
. "$machines_home/lib/harm.sh"

# ---- the network ---------------------------------------------------------------------------------------------------------------

# The port of the bridge drops all frames, and the machine keeps its carrier. The BMCs are behind the bridge too.
ports() { # blocked|open HOST...
	local host state=3
	[ "$1" = open ] || state=0
	for host in "${@:2}"; do bridge link set dev "vb-$host" state "$state"; done
}

switch_away() { # SECONDS [SECONDS-BETWEEN-PORTS]
	local host name back_ms
	one_on_each
	begins "the switch is away for $1 s${2:+, its ports return $2 s apart}"
	need "$scenario: it goes" ports blocked host1 host2 host3
	let_run "$1"
	for host in host3 host2 host1; do
		ports open "$host"
		[ "$host" = host1 ] || let_run "${2:-0}"
	done
	back_ms=$(now_ms)
	for name in $vms; do need "$scenario: $name goes on" of "$name" goes_on 1 120; done
	note "$scenario: both guests write $(seconds $(($(now_ms) - back_ms))) s after its return"
	unharmed
	[ "$1" -lt 10 ] || for name in $vms; do check "$scenario: $name's pause is in the history" wait_for 30 is_told "$name"; done
}
switch() {
	local pause_s
	for pause_s in 2 5 10 45 600; do
		switch_away "$pause_s"
		switch_away "$pause_s" 20
	done
}

# The host loses its carrier. If it is fenced meanwhile, it boots with a new port.
cable_out() { # SECONDS
	one_on_each
	begins "host2's cable is out for $1 s"
	need "$scenario: it is pulled" ip link set vb-host2 down
	let_run "$1"
	ip link set vb-host2 up 2>/dev/null
	unharmed
}

boots_that_wrote() { said_since "$1" | awk '$2 == "ACK" { print $4 }' | uniq | wc -l; } # VM: one counts again if it returns

cannot_run() { lacks '^State:.[RS]' host host2 "grep -h ^State: /proc/$1/task/*/status"; } # PID on host2
# virsh refuses, or it hangs until the pause is over. The limit leaves a slow one the time to make its request.
resume_fails() {
	local code=0
	on host2 timeout 10 virsh resume vm2 || code=$?
	[ $code = 1 ] || [ $code = 124 ]
}

# Its BMC is cut off with it, so that the host keeps its guest.
taken_over() {
	local qemu
	one_on_each
	begins "host2 is cut off until host1 has taken over"
	need "$scenario: vm2 writes before it" of vm2 goes_on 2 60
	qemu=$(on host2 cat /run/libvirt/qemu/vm2.pid)
	bmc_off host2 && ports blocked host2
	need "$scenario: vm2 starts on host1" wait_for 120 not same_boot vm2
	need "$scenario: and writes there" of vm2 goes_on 5 120
	check "$scenario: host2 shows its guest as paused" says fail 'vm2 .*paused' on host2 vmtwin status
	check "$scenario: and names the third machine" says fail "device $network.3 gives this host no vote" on host2 vmtwin status
	check "$scenario: no thread of its QEMU can run" cannot_run "$qemu"
	check "$scenario: virsh does not resume it" resume_fails
	check "$scenario: no thread can run after that either" throughout 2 cannot_run "$qemu"
	ports open host2 && bmc_on host2
	ends vm1
	check "$scenario: the paused guest is ended" denies on host2 test -e "/proc/$qemu"
	check "$scenario: it has not run again" test "$(boots_that_wrote vm2)" = 2
	check "$scenario: its successor was not restarted" test "$(of vm2 boots)" = $((boots_before[vm2] + 1))
}

# A power cut of the switch and of one host.
never_returns() {
	one_on_each
	begins "the switch is away, and host2 loses power"
	ports blocked host1 host2 host3
	need "$scenario: its plug is pulled" plug_pull host2
	let_run 15
	ports open host1
	operator host1 "vmtwin lost host2 --yes"
	check "$scenario: vm1 goes on" goes_on 5 60
	ports open host3
	need "$scenario: host2 has power again" plug_in host2
	ends vm1
}

# ---- a host --------------------------------------------------------------------------------------------------------------------

freezer_of() { # HOST
	local mount path
	while read -r mount path; do ls "$mount$path/$lab_name-$1/cgroup.freeze" 2>/dev/null && return; done < <(groups_here)
}
standstill() { # [SECONDS]
	local freezer
	one_on_each
	begins "host2 stands still for ${1:-2} s"
	need "$scenario: it has a freezer" freezer_of host2
	freezer=$(freezer_of host2)
	echo 1 >"$freezer"
	let_run "${1:-2}"
	echo 0 >"$freezer"
	unharmed
}

typed() { # NAME LINE: on host2, without a standby
	one_on_each
	begins "$1"
	check "$scenario: the command ends well" type_line host2 "$2"
	unharmed
}
services() {
	local service
	for service in systemd-networkd libvirtd corosync; do typed "restart $service" "systemctl restart $service"; done
	typed "the address is away for 3 s" "ip address del $network.2/24 dev host0; sleep 3; ip address replace $network.2/24 dev host0"
}
packages() {
	local package
	for package in libvirt-daemon pacemaker corosync; do typed "reinstall $package" "apt-get install --reinstall $package"; done
}

# ---- the third machine ---------------------------------------------------------------------------------------------------------

# It tests itself for as long as a host does.
third_reboots() { goes_off host3 poweroff && wait_for 30 machine_is_off host3 && let_run "$firmware_s" && machine_boot host3; }
third_is_silent() { ports blocked host3 && let_run "$1" && ports open host3; } # SECONDS
third_fails() { # WHEN STATE reboot|SECONDS
	if [ "$3" = reboot ]; then
		begins "$1: the third machine reboots"
		need "$scenario: it is back" third_reboots
	else
		begins "$1: the third machine is silent for $3 s"
		need "$scenario: it is back" third_is_silent "$3"
	fi
	unharmed "$2"
}
third() {
	local how
	one_on_each
	for how in reboot 5 60; do third_fails "both hosts run" all_green "$how"; done
}

all_on_host1() { [ "$(host_of vm1) $(host_of vm2)" = "host1 host1" ]; }
host2_leaves() {
	need "host2 is in standby" type_line host1 "vmtwin standby host2"
	need "it is switched off" goes_off host2 poweroff
	need "it is off" wait_for 30 machine_is_off host2
}
host2_returns() {
	need "host2 is switched on" machine_boot host2
	need "its standby ends" type_line host1 "vmtwin unstandby host2"
}
repair() {
	local how
	host2_leaves
	for how in reboot 5 600; do third_fails "host2 is off for repair" all_on_host1 "$how"; done
	host2_returns
}

# host2 has had a VM too, and does not return at first.
cold_start() {
	local name
	one_on_each
	begins "the site is shut down, and only host1 boots"
	host host2 "vmtwin shutdown --site --within ${within_s}s" >/dev/null 2>&1 &
	need "$scenario: both hosts go off" both_go_off
	bmc_off host2
	need "$scenario: host1 is switched on" machine_boot host1
	for name in $vms; do check "$scenario: $name starts" wait_for 200 not same_boot "$name"; done
	bmc_on host2
	need "$scenario: host2 is switched on" machine_boot host2
	for name in $vms; do
		need "$scenario: $name writes" of "$name" goes_on 5 "$settle_limit_s"
		check "$scenario: $name has lost nothing" of "$name" nothing_lost
	done
}

# ---- full file systems ---------------------------------------------------------------------------------------------------------

# The machine's own disk is that of the test, which must not be filled. The mount ends with the run.
own_var_log() { mountpoint -q "$lab_dir/$1/var/log" || mount_var_log "$lab_dir/$1/var/log"; } # HOST, which is off
mount_var_log() { mv "$1" "$1.old" && mkdir "$1" && mount -t tmpfs -o size=200M,mode=755 log "$1" && cp -a "$1.old/." "$1"; }

fills_up() { # DIRECTORY
	one_on_each
	begins "$1 of host2 is full for a minute"
	need "$scenario: it is small" host host2 "mount -o remount,size=200M $1"
	need "$scenario: it is full" says fail 'No space left' host host2 "cat /dev/zero >$1/filler"
	# Whatever is freed is taken too, as by a program that goes on writing.
	host host2 "for i in {1..120}; do cat /dev/zero >>$1/filler; sleep 0.5; done" 2>/dev/null
	# It makes a trial start, which may fail. So does each hour's own.
	quiet_on host2 vmtwin check >/dev/null
	let_run 5
	need "$scenario: there is room again" on host2 rm "$1/filler"
	unharmed
}
full() {
	if ! mountpoint -q "$lab_dir/host2/var/log"; then
		host2_leaves
		need "host2 has a /var/log of its own" own_var_log host2
		host2_returns
	fi
	fills_up /var/log
	fills_up /run
}

# ---- other sites ---------------------------------------------------------------------------------------------------------------

timing() { # fast|normal
	one_on_each
	begins "the site gets timing = $1"
	need "$scenario: one command does it" type_line host2 "vmtwin setup --timing $1 --yes"
	unharmed
	check "$scenario: check has no objection" warns_only_of_alerts host1
}

# As docs/guide/INSTALL.md says.
without_bmcs() {
	type_step BMCs both "sed -i /^fence/d /etc/vmtwin/site.conf" || exit 1
	need "the site has no BMCs" type_line host1 "pcs stonith delete power-host1 && pcs stonith delete power-host2 && vmtwin setup --yes"
}

outages="switch cable_out:3 cable_out:8 standstill:2 standstill:8 taken_over repair"
two_vms
for part in ${VT_PARTS:-$(short_or_long "switch_away:10:5 taken_over" \
	"$outages services packages third full never_returns cold_start timing:normal timing:fast without_bmcs $outages")}; do
	${part//:/ }
done
