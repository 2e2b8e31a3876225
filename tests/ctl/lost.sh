# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154,SC2016 # variables of run.sh and advice.sh; backticks are text
# h2 is missing: what h1 says of that, and vmtwin lost. The cluster is that of advice.sh. Sourced by run.sh.

without_h2() { # KEY=VALUE...: of the unit
	printf '%s\n' "${@/#/unit0.}" rc=0 node=h1 unit0.{name=vm1,domain=vm1,host=h1,state=PRIM,colour=orange,uptodate=1} \
		unit0.peer.{host=h2,member=no,state=unknown} >"$replay_dir/status"
}

missing_is_told() {
	cluster promote start
	loses_h2
	without_h2 held=3 peer.fencing=pending ready=yes ready-takeover_s=20 peer.silent_s=8
	expect 1 "h2 does not answer and is being fenced, about 12 s left" "$vmtwin" status
	expect 1 '"waits": "fencing"' "$vmtwin" status --json
	without_h2 held=3 peer.fencing=pending peer.fence-left_s=40
	says "$vmtwin" explain vm1
	check "explain has the time" has_said "running, but its writes wait: .*about 40 s left"
	advised monitoring/status/missing.c 'vmtwin lost %s'
	without_h2 held=3 peer.fencing=pending peer.fence-failed=1
	expect 1 'make sure that it is off; run `vmtwin lost h2` on h1' "$vmtwin" status
	expect 1 '"colour": "orange", "host": "h1", "text": "the fencing of h2 has failed' "$vmtwin" status --json
	says_no_more '` on h2' "$vmtwin" status
	says_no_more 'vmtwin move' "$vmtwin" explain vm1
	cluster stop stop
	loses_h2
	sed -i 's/have-quorum="1"/have-quorum="0"/' "$CIB_file"
	without_h2 state=STOP colour=red peer.awaited_s=170
	expect 2 "h1 has the newest data, and stops waiting in 170 s" "$vmtwin" status
	cluster start monitor
	without_h2 state=WAIT colour=red uptodate=0
	says "$vmtwin" status
	advised monitoring/status/missing.c 'vmtwin lost %s'
}
test_missing() { with_advice missing_is_told; }

lost_refuses() {
	local lost=("$vmtwin" lost h2 --yes) fakes=()
	fake stonith_admin <<<"touch $work/confirmed; exit 1" || return
	without_h2
	says "$vmtwin" lost
	advised commands/table.h 'crm_node -l'
	expect 64 "name the one host" "$vmtwin" lost h2 h3
	expect 1 "h1 is this host" "$vmtwin" lost h1 --yes
	expect 1 "type the host's name, or add --yes; nothing was changed" "$vmtwin" lost h2
	expect 1 "'vm1' is not the host's name" typed vm1 "$vmtwin" lost h2
	expect 0 "may lose all that h2 has acknowledged" "${lost[@]}" --dry-run
	says env -u CIB_file "${lost[@]}"
	advised commands/failure/lost.c 'pcs cluster start'
	node_is rc=-2 && says "${lost[@]}"
	advised commands/failure/lost_host.c 'crm_node -l'
	node_is rc=-22 && says "${lost[@]}"
	advised commands/failure/lost_host.c 'journalctl -u vmtwind'
	node_is member=1 && says "${lost[@]}"
	advised commands/failure/lost_host.c 'vmtwin force-primary --help'
	node_is quorate=0 missing=2
	expect 1 "more hosts than h2 are missing" "${lost[@]}"
	ip link set lo up && ip address add 192.0.2.2/32 dev lo # the test has a network namespace of its own
	node_is address=192.0.2.1 address=192.0.2.2
	expect 1 "h2 is not off: it answers at 192.0.2.2" "${lost[@]}"
	node_is address=192.0.2.1
	expect 1 "h2 is not off: it answers at 192.0.2.2" unshare --mount bash -c \
		'echo "192.0.2.2 h2" >"$0" && mount --bind "$0" /etc/hosts && exec "$@"' "$work/hosts" "${lost[@]}"
	node_is && without_h2 ring=0
	expect 1 "on the data link of vm1" "${lost[@]}"
	check "nothing was confirmed" test ! -e "$work/confirmed"
	without_h2 && says "${lost[@]}"
	advised commands/failure/lost_host.c 'pcs status'
	check "nothing was forced" not was_asked force
	umount "${fakes[@]}"
}
test_lost_refuses() { with_advice lost_refuses; }

lost_goes_on() {
	local lost=("$vmtwin" lost h2 --yes) fakes=()
	fake stonith_admin <<<"[ ! -e $work/later ] || mv $work/later $replay_dir/explain" || return
	cluster promote start
	without_h2
	facts usable=yes role=primary
	expect 0 "vm1: running on h1" typed h2 "$vmtwin" lost h2
	set_meta vm1 target-role Stopped && sed -i 's/vm1_start_0" operation="start"/vm1_stop_0" operation="stop"/' "$CIB_file"
	expect 0 "vm1: stays off: vm1 is set to stay off" "${lost[@]}"
	facts standing=syncing && says "${lost[@]}"
	advised commands/failure/lost_unit.c 'vmtwin explain %s'
	facts && mv "$replay_dir/explain" "$work/later" && facts "usable=not yet"
	expect 1 "may now lose more than was shown" "${lost[@]}"
	check "none of these was forced" not was_asked force
	printf 'rc=-5\ntext=force was asked for\n' >"$replay_dir/force"
	expect 1 "vm1: force was asked for" "${lost[@]}"
	facts usable=yes reason=MANUAL
	expect 1 "vm1: force was asked for" "${lost[@]}"
	facts standing=syncing && without_h2 older_copy=1700000000
	expect 1 "vm1: force was asked for" "${lost[@]}"
	facts "usable=not yet" standing=paired && without_h2 mode=async
	expect 0 "may lose its last writes" "${lost[@]}" --dry-run
	fake corosync-cmapctl <<<"exit 1" && fake corosync-quorumtool <<<"exit 1" || return
	node_is quorate=0 && says "${lost[@]}"
	advised commands/failure/lost_host.c 'corosync-quorumtool -s'
	says_source commands/failure/lost.c 'vmtwin explain %s'
	advised commands/failure/lost.c 'vmtwin explain %s'
	umount "${fakes[@]}"
}
test_lost_goes_on() { with_advice lost_goes_on; }
