# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # lib/test.sh's; bash -c gets its own
# What the tests of live moves share.

# shellcheck source=SCRIPTDIR/domain.sh
. "$test_home/lib/domain.sh"

is_quiet() { on host1 timeout 120 crm_resource --wait || on host2 timeout 120 crm_resource --wait; }
failures() { quiet_on host1 timeout 15 crm_mon -1 --failcounts | grep -o '[^ ]* migration-threshold.* fail-count=[0-9]*'; }
is_copying() { quiet_on "$1" vmtwin status vm1 | grep -q 'moving live: [0-9]*%'; }
# MiB/s of the next moves from HOST.
set_speed() { virsh_on "$1" migrate-setspeed vm1 "$2"; }
# A limit that was lifted during a move is back afterwards.
lift_limits() { set_speed host1 1000 && set_speed host2 1000; }

# What readiness says, once both hosts have judged anew: a move to where the VM is does nothing else.
foretells() { on "$1" timeout 60 vmtwin move vm1 "$1" >/dev/null && wait_for 20 explains "$1" "$2" || { on "$1" vmtwin explain vm1; false; }; } # HOST PATTERN
# QEMU's stream goes past libvirt.
is_direct() { on "$1" bash -c 'test -S /run/libvirt/vmtwin/*/*.vm1'; } # DESTINATION

# restart_with SED: the VM gets that change of its definition.
restart_with() {
	local host reads
	host=$(vm_host) reads=$(founds)
	on "$host" env EDITOR="sed -i -e \"$1\"" virsh -q edit vm1 && on "$host" timeout 300 vmtwin restart vm1 &&
		read_back $((reads + 1)) 1200 && becomes_green
}
fill_memory() { # MIB
	restart_with "s|<memory .*|<memory unit='MiB'>$(($1 + $1 / 32 + 192))</memory>|; /<currentMemory/d; s|<cmdline>|&vmtwin.fill_mib=$1 |" &&
		says 0 "^FILLED $1\\b" grep -a FILLED "$console"
}

# Two QEMUs that go on from the same memory would acknowledge the same numbers.
no_number_twice() { ! tr -d '\r' <"$console" | grep -aE '^ACK [0-9]+ ([0-9a-f]+ )?ok$' | sort | uniq -d | grep -m3 .; }

has_one_qemu() { [ "$({ quiet_on host1 pgrep -f 'guest=vm1,'; quiet_on host2 pgrep -f 'guest=vm1,'; } | wc -l)" = 1 ]; }

# keeps_running HOST CMD...: afterwards the VM runs on HOST, its guest was not restarted, and Pacemaker has counted no new failure.
keeps_running() {
	local goal=$1 starts failed
	starts=$(boots) failed=$(failures)
	"${@:2}" && wait_for "$start_limit_s" vm_runs_on "$goal" && is_quiet && goes_on 10 || { tell_state; return 1; }
	[ "$(boots)" = "$starts" ] || { echo "the guest was restarted"; tell_state; return 1; }
	[ "$(vm_host)" = "$goal" ] || return 1
	[ "$failed" = "$(failures)" ] || { failures; return 1; }
}

configure_without_live_moves() {
	on host1 bash -ec 'cd /run; cibadmin --query >cib.xml; cp cib.xml before.xml
		CIB_file=cib.xml cibadmin --delete-all --force --xpath "//rsc_order[contains(@id, \"vm1-mirror-clone\")] | //op[starts-with(@id, \"vm1-migrate_\")]"
		pcs-lines' <<-END && is_quiet && wait_for 20 shows host1 'no live move'
		pcs -f cib.xml constraint order promote vm1-mirror-clone then start vm1
		pcs -f cib.xml resource meta vm1 allow-migrate= resource-stickiness=100
		pcs -f cib.xml resource meta vm1-mirror-clone clone-min=
		pcs cluster cib-push cib.xml diff-against=before.xml
	END
}

# logged_ms PATTERN: the milliseconds that follow PATTERN in both hosts' logs of the unit, sorted.
logged_ms() {
	local host
	for host in host1 host2; do quiet_on "$host" sed -n "s/.*$1 \([0-9]*\) ms.*/\1/p" /var/log/vmtwin/vm1.log; done | sort -n
}
median_ms() { logged_ms "$1" | awk '{ ms[NR] = $1 } END { print ms[int((NR + 1) / 2)] }'; } # PATTERN
figures() { # WHAT PATTERN
	logged_ms "$2" |
		awk -v what="$1" '{ ms[NR] = $1 } END { print what ": median " ms[int((NR + 1) / 2)] " ms, worst " ms[NR] " ms, of " NR }'
}
