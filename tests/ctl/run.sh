#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The command vmtwin: what it refuses, that a refusal changes nothing, that it may be killed anywhere,
# and what status shows. Needs root. Each test has namespaces of its own, and VT_JOBS of them (4) run side by side.
# usage: tests/ctl/run.sh [BUILD [TEST...]]; TEST is a function test_TEST, or advice_PART for advice_of_PART
# VT_QUICK=yes leaves out what takes longest: the commands that are killed at each step, and those that messages recommend.
set -u
cd "$(dirname "$0")/../.." || exit 1
# shellcheck source=tests/lib/suite.sh
. tests/lib/suite.sh

if [ "${1:-}" != --inside ]; then
	[ "$(id -u)" = 0 ] || { echo "tests/ctl/run.sh needs root" >&2; exit 1; }
	build=$(realpath "${1:-build}")
	VT_RESULTS=$(mktemp) && VT_ADVISED=$(mktemp) || exit 1
	export VT_ADVISED
	trap 'rm -f "$VT_RESULTS" "$VT_ADVISED"' EXIT
	# shellcheck disable=SC2317 # called by side_by_side
	inside() { timeout -k 10 1200 unshare --mount --net --pid --mount-proc --fork --kill-child tests/ctl/run.sh --inside "$build" "$1"; }
	all_tests() { sed -n 's/^advice_of_\([a-z_]*\)() .*/advice_\1/p; s/^test_\([a-z_]*\)() .*/\1/p' tests/ctl/*.sh; }
	if [ $# -gt 1 ]; then
		side_by_side "${VT_JOBS:-4}" inside "${@:2}"
	elif [ "${VT_QUICK:-no}" = yes ]; then
		mapfile -t tests < <(all_tests | grep -v '^advice_\|killed')
		side_by_side "${VT_JOBS:-4}" inside "${tests[@]}"
	else
		mapfile -t tests < <(all_tests)
		side_by_side "${VT_JOBS:-4}" inside "${tests[@]}"
		# The other commands need a cluster: the lab follows their advice.
		advisers=(replicator/{commands{,/inspect,/failure,/steps},monitoring/status,vm/unit,cluster/pacemaker}/*.[ch]
			replicator/commands/{run/move,backups/{drill/command,drill/here,restore/command},job/ask}.c
			replicator/protocol/{ipc/ask_daemon.[ch],core/{advice,reason}.h})
		recommended=$(tests/ctl/recommended "${advisers[@]}") || fail "the recommended commands cannot be listed"
		check "recommended commands were found" test -n "$recommended"
		check "each recommended command is run in advice_*.sh" says_nothing comm -23 \
			<(cut -d/ -f2- <<<"$recommended" | sort) <(sort "$VT_ADVISED")
	fi
	summary
	exit
fi
build=$2 VT_TEST=$3
vmtwin=$build/vmtwin
work=$(mktemp -d /tmp/vmtwin-ctl-XXXXXX)
holders=()

cleanup() {
	for pid in "${holders[@]}"; do kill -9 "$pid" 2>/dev/null; done
	cd / || exit 1
	wait 2>/dev/null
	umount "$work/inner" 2>/dev/null
	umount "$work/fs" 2>/dev/null
	chattr -R -i "$work" 2>/dev/null
	rm -rf "$work"
}
trap cleanup EXIT

# All that could change: names, types, owners, modes, sizes, link targets, contents, attributes.
snapshot() {
	find "$fs" -printf '%P %y %u %g %m %s %l %n\n' | grep -v '^lost+found' | sort
	find "$fs" -type f -size -50M -exec cksum {} + | sort
	# What is larger than the file system is sparse, and tar does not read holes.
	find "$fs" -type f -size +49M -print0 | sort -z | tar --create --sparse --mtime=@0 --absolute-names --null --files-from=- | cksum
	find "$fs" -type d -exec lsattr -d {} + 2>/dev/null | awk '{print substr($1, 1, 6), $2}' | sort
}

# refused CODE TEXT COMMAND...: like expect, and nothing is changed.
refused() {
	local before after
	before=$(snapshot)
	expect "$@"
	after=$(snapshot)
	if [ "$before" != "$after" ]; then
		fail "$3 ${*:4}: refused, but changed something:"
		diff <(echo "$before") <(echo "$after")
	fi
}

# For `lacks`: the exit code of status is the colour, so its table or its JSON has to show that it has answered.
any_status() { with_line '^UNIT |"units"' "$vmtwin" status "$@"; } # [OPTION...]

same() { # same NAME EXPECTED FOUND
	if [ "$2" = "$3" ]; then pass; else fail "$1: expected '$2', found '$3'"; fi
}

byte_at() { od -An -tu1 -j "$2" -N 1 "$1" | tr -d ' '; }

ip link set lo up
mount -t tmpfs -o mode=755 run /run || exit 1 # where vmtwind's sockets are
# Jobs leave their records and events there.
mount -m -t tmpfs none /var/lib/vmtwin && mount -m -t tmpfs none /var/log/vmtwin || exit 1
fs=$work/fs
mkdir "$fs"
truncate -s 48M /run/image # in memory: the tests flush thousands of times
if ! { mkfs.ext4 -q /run/image && mount -o loop /run/image "$fs"; } 2>/dev/null; then
	skip "no loop device: on a directory instead of a file system of its own"
fi
vm_dir=$fs/images/vm1
data=$fs/images/.vmtwin/vm1/data
units=$fs/etc/units

new_vm() {
	chattr -R -i "$fs/images" 2>/dev/null
	rm -rf "${fs:?}/images" "${fs:?}/etc" "${fs:?}/big"
	mkdir -p "$vm_dir/sub"
	printf 'disk' >"$vm_dir/disk.qcow2"
	truncate -s 1M "$vm_dir/sub/sparse"
	printf '<domain/>' >"$vm_dir/vm1.xml"
	chown 64055:64055 "$vm_dir/disk.qcow2"
	chmod 751 "$vm_dir"
	chown 12:34 "$vm_dir"
}

create() { "$vmtwin" create vm1 --unit-dir "$units" --directory "$vm_dir" --hosts h2,h1 --good-host h1 "$@"; }
destroy() { "$vmtwin" destroy vm1 --unit-dir "$units" --keep-data "$@"; }

# shellcheck source=tests/ctl/input.sh
. tests/ctl/input.sh
# shellcheck source=tests/ctl/create.sh
. tests/ctl/create.sh
# shellcheck source=tests/ctl/apparmor.sh
. tests/ctl/apparmor.sh
# shellcheck source=tests/ctl/killed.sh
. tests/ctl/killed.sh
# shellcheck source=tests/ctl/status.sh
. tests/ctl/status.sh
# shellcheck source=tests/ctl/versions.sh
. tests/ctl/versions.sh
# shellcheck source=tests/ctl/corosync.sh
. tests/ctl/corosync.sh
# shellcheck source=tests/ctl/standin.sh
. tests/ctl/standin.sh
# shellcheck source=tests/ctl/boundary.sh
. tests/ctl/boundary.sh
# shellcheck source=tests/ctl/force.sh
. tests/ctl/force.sh
# shellcheck source=tests/ctl/lost.sh
. tests/ctl/lost.sh
# shellcheck source=tests/ctl/discard.sh
. tests/ctl/discard.sh
# shellcheck source=tests/ctl/branches.sh
. tests/ctl/branches.sh
# shellcheck source=tests/ctl/seed.sh
. tests/ctl/seed.sh
# shellcheck source=tests/ctl/verify.sh
. tests/ctl/verify.sh
# shellcheck source=tests/ctl/support.sh
. tests/ctl/support.sh
# shellcheck source=tests/ctl/watch.sh
. tests/ctl/watch.sh
# shellcheck source=tests/ctl/outcomes.sh
. tests/ctl/outcomes.sh
# shellcheck source=tests/ctl/advice.sh
. tests/ctl/advice.sh
# shellcheck source=tests/ctl/advice_cluster.sh
. tests/ctl/advice_cluster.sh
# shellcheck source=tests/ctl/advice_data.sh
. tests/ctl/advice_data.sh
# shellcheck source=tests/ctl/spelling.sh
. tests/ctl/spelling.sh
# shellcheck source=tests/ctl/stored.sh
. tests/ctl/stored.sh

case $VT_TEST in
advice_*) test=(with_advice "advice_of_${VT_TEST#advice_}") ;;
*) test=("test_$VT_TEST") ;;
esac
if declare -F "${test[-1]}" >/dev/null; then "${test[@]}"; else fail "there is no such test"; fi
read -ra stat </proc/$$/stat
echo "$VT_TEST: $(recorded passed) checks in $SECONDS s, $(((stat[13] + stat[14] + stat[15] + stat[16]) / 100)) s of a processor"
