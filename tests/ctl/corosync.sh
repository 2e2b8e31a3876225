# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A real corosync that answers nobody, as while it has no ring: vmtwind ends and begins all the same, and status answers. Sourced by run.sh.

# A corosync of one node, whose name has to be resolved, with files and sockets of its own.
begin_corosync() {
	local dir
	ip addr add 10.99.0.1/24 dev lo || return 1
	for dir in /etc /run /dev/shm /var/lib/corosync; do mount -t tmpfs none "$dir" || return 1; done
	mkdir -p /etc/corosync /run/lock
	echo "10.99.0.1 alone" >/etc/hosts
	printf '%s\n' 'totem {' 'version: 2' 'cluster_name: alone' 'transport: knet' '}' 'logging {' 'to_stderr: no' 'to_syslog: no' '}' \
		'nodelist {' 'node {' 'nodeid: 1' 'ring0_addr: alone' '}' '}' 'quorum {' 'provider: corosync_votequorum' 'expected_votes: 1' '}' \
		>/etc/corosync/corosync.conf
	corosync -f &
	corosync=$!
	holders+=("$corosync")
}

begin_vmtwind() {
	"$build/vmtwind" --foreground --run-dir /run/vmtwin --sysrq /dev/null --fencewatch /bin/true >>"$work/vmtwind.out" 2>&1 &
	vmtwind=$!
	holders+=("$vmtwind")
}

shows() { "$vmtwin" status --json 2>/dev/null | grep -q "$1"; }

has_ended() { ! kill -0 "$1" 2>/dev/null; }

test_corosync() {
	local corosync='' vmtwind='' dir
	if ! command -v corosync >/dev/null || [ ! -x "$build/vmtwind" ]; then
		skip "no corosync, or vmtwind is not built"
		return
	fi
	begin_corosync || { skip "no mounts"; return; }
	begin_vmtwind
	check "in the cluster, by a name" wait_for 15 shows '"cluster": "joined", "node": "alone"'
	kill -STOP "$corosync"
	kill "$vmtwind"
	check "vmtwind ends while corosync hangs" wait_for 15 has_ended "$vmtwind"
	begin_vmtwind
	check "the next one answers" wait_for 15 shows '"cluster": "waiting"'
	kill -CONT "$corosync"
	check "and joins when corosync answers again" wait_for 15 shows '"cluster": "joined"'
	kill "$vmtwind" && wait "$vmtwind" 2>/dev/null
	kill -9 "$corosync" && wait "$corosync" 2>/dev/null
	for dir in /etc /run /dev/shm /var/lib/corosync; do umount -l "$dir"; done
	ip addr del 10.99.0.1/24 dev lo
}
