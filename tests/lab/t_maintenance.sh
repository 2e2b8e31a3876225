# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lease: short
# Maintenance: corosync and Pacemaker are stopped for longer than a lease, on either host and on both; vmtwind is away for as
# long on either. The VM never stops, and is mirrored, because the other host promises not to take it. Then the data link breaks:
# for a moment, which is made up for; and for good, which ends the VM before the other host takes it.

readonly past_lease_s=$((lease_ms / 1000 + 5))

# keeps WHAT SECONDS: the guest goes on all the time, the secondary is written to.
keeps() {
	local what=$1 end=$(($(now_ms) + $2 * 1000))
	while [ "$(now_ms)" -lt $end ]; do
		goes_on 5 30 >/dev/null || { check "$what: the VM goes on" goes_on 1 1; exit; }
	done
	# Without corosync vmtwind knows no names: the worker's own word.
	check "$what: it goes on after $2 s, mirrored" explains "$primary" '^state: PRIM green' || tell_state
	check "$what: the VM never stopped" test "$starts $primary" = "$(boots) $(vm_host)" || exit
}

is_maintained() {
	is_mirrored && shows "$primary" "$secondary .* orange .*in maintenance mode" && shows "$secondary" "$primary  *PRIM  *green"
}

without_cluster() { # WHAT HOST...
	local what=$1
	shift
	hosts=$*
	check "$what: cluster stopped" each "$hosts" stop pacemaker corosync
	keeps "$what" "$past_all_s"
	[ "$what" != both ] || short_break
	check "$what: cluster started" each "$hosts" start corosync pacemaker
	check "$what: mirrored, and not green only because of the maintenance" wait_for "$green_limit_s" is_maintained || tell_state || exit
	check "$what: the VM never stopped" test "$starts $primary" = "$(boots) $(vm_host)" || exit
}

short_break() {
	drop_ports "$data_ports"
	check "the data link breaks: writes are held" wait_for 15 explains "$primary" '^state: PRIM orange'
	mend_ports
	check "... it is back: the VM goes on" goes_on 20 30
	keeps "after that" "$past_lease_s"
}

primary=$(vm_host) secondary=$(other "$(vm_host)")
starts=$(boots)
need "maintenance mode" maintenance true
[ "$VT_SOAK" = no ] || without_cluster secondary "$secondary"
without_cluster primary "$primary"
without_cluster both host1 host2
check "maintenance is over" maintenance false
check "PRIM and SECOND green" becomes_green || exit

for hosts in $(short_or_long "$secondary" "$primary $secondary"); do # the primary follows below
	[ "$hosts" = "$primary" ] && who=primary || who=secondary
	check "$who: vmtwind stopped" each "$hosts" stop vmtwind
	keeps "$who without vmtwind" "$(short_or_long "$past_lease_s" $((lease_ms / 500)))"
	check "$who: vmtwind started" each "$hosts" start vmtwind
	check "$who: PRIM and SECOND green" becomes_green || exit
	check "$who: the VM never stopped" test "$starts $primary" = "$(boots) $(vm_host)" || exit
done

hosts=$primary
check "the primary's vmtwind is stopped" each "$hosts" stop vmtwind
keeps "primary without vmtwind" "$past_lease_s"
watch_vm "$primary"
began=$(now_ms)
drop_ports "$data_ports"
check "... and the data link breaks: the VM is ended" wait_for 40 test -s "$down_file"
check "... within the lease" in_time "$(vm_down_ms "$primary" "$began")" "$lease_ms"
watch_vm_end
check "... $secondary takes it and reads back everything" read_back $((starts + 1)) 240 || exit
check "... and goes on" goes_on 20
check "... it runs there" vm_runs_on "$secondary"
note "it reads there $((($(now_ms) - began) / 1000)) s after the link broke"
mend_ports
check "vmtwind is back" each "$hosts" start vmtwind
tidy
check "PRIM and SECOND green" becomes_green
check "$(verdict)" nothing_lost
