# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# corosync.conf as pcs writes it, with host names for addresses; then other addresses, while the VM runs. vmtwind is not restarted.

readonly conf=/etc/corosync/corosync.conf

lab_ip() { echo "10.$(sed -n 's/^lab_net=//p' "$lab_dir/conf").1$2.${1#host}"; } # HOST RINGNUMBER
reload() { on host1 corosync-cfgtool -R; }
links_of() { quiet_on "$1" ss -Htn state established '( sport = :7790 or dport = :7790 )'; } # HOST
# The other end of the data link, as HOST's kernel has it; "": there is none. There are two while it tries a better ring.
link_peer() { links_of "$1" | awk '{ print $4 }' | sed 's/:[0-9]*$//' | sort -u; }
links_to() { [ "$(link_peer "$1")" = "$2" ]; }
no_link() { says_nothing links_of host1 && says_nothing links_of host2; }
break_link() { drop_ports "$data_ports" && wait_for 30 no_link && mend_ports; }

before="$(boots) $(shots) $(vm_host) $(service_pid host1 vmtwind) $(service_pid host2 vmtwind)"
for host in host1 host2; do
	for name in host1 host2; do
		on "$host" sed -i "s/ring0_addr: $(lab_ip "$name" 0)\$/ring0_addr: $name/" "$conf"
	done
	check "$host: corosync.conf names its hosts" says 0 'ring0_addr: host2' on "$host" cat "$conf"
done
check "corosync takes it" reload
check "a broken link comes back by name" break_link
check "PRIM and SECOND green" becomes_green || exit

# move_host2 ADDRESS: its ring 0 goes there. Corosync wants a link to be deleted, then made anew.
move_host2() {
	local host ring0
	for host in host1 host2; do
		on "$host" sed -i '/ring0_addr:/d' "$conf" || return 1
	done
	reload || return 1
	for host in host1 host2; do
		ring0="s/^\\([[:space:]]*\\)ring1_addr: $(lab_ip host1 1)\$/\\1ring0_addr: $(lab_ip host1 0)\\n&/
			s/^\\([[:space:]]*\\)ring1_addr: $(lab_ip host2 1)\$/\\1ring0_addr: $1\\n&/"
		on "$host" sed -i "$ring0" "$conf" || return 1
	done
	reload
}

new=$(lab_ip host2 0)
new=${new%.*}.77
check "host2 gets another address" on host2 ip addr add "$new/24" dev ring0
check "corosync takes it" move_host2 "$new"
check "the data goes there" wait_for 90 links_to host1 "$new" || tell_state
check "status names the ring" says 0 '"ring": 0' on host1 vmtwin status --json
check "the old address again" move_host2 "$(lab_ip host2 0)"
check "the data goes there" wait_for 90 links_to host1 "$(lab_ip host2 0)" || tell_state
on host2 ip addr del "$new/24" dev ring0
check "PRIM and SECOND green" becomes_green
check "the VM never stopped, nobody was fenced, vmtwind was not restarted" \
	test "$before" = "$(boots) $(shots) $(vm_host) $(service_pid host1 vmtwind) $(service_pid host2 vmtwind)"
check "$(verdict)" nothing_lost
