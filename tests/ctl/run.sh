#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The command vmtwin: what it refuses, that a refusal changes nothing, that it may be killed anywhere,
# and what status shows. Needs root; works in a mount and network namespace of its own.
# usage: tests/ctl/run.sh [BUILD]
set -u
cd "$(dirname "$0")/../.." || exit 1
if [ "${1:-}" != --inside ]; then
	[ "$(id -u)" = 0 ] || { echo "tests/ctl/run.sh needs root" >&2; exit 1; }
	build=$(realpath "${1:-build}")
	inside() { VT_CTL_TESTS=$1 timeout 2400 unshare --mount --net --propagation private "$0" --inside "$build"; }
	if [ -n "${VT_CTL_TESTS:-}" ]; then
		inside "$VT_CTL_TESTS"
		exit
	fi
	# The commands that messages recommend start a cluster's tools dozens of times, and have a time of their own.
	{ inside ""; inside advice; } | awk '{ print; fflush() } /^[0-9]+ passed, [0-9]+ failed, [0-9]+ skipped$/ { runs++; p += $1; f += $3; s += $5 }
		END { f += 2 - runs; printf "both: %d passed, %d failed, %d skipped\n", p, f, s; exit f != 0 }'
	exit
fi
build=$2
# shellcheck source=tests/lib/suite.sh
. tests/lib/suite.sh
only=${VT_CTL_TESTS:-} # some of the tests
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
	find "$fs" -type f -exec sha256sum {} + | sort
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

same() { # same NAME EXPECTED FOUND
	if [ "$2" = "$3" ]; then pass; else fail "$1: expected '$2', found '$3'"; fi
}

byte_at() { od -An -tu1 -j "$2" -N 1 "$1" | tr -d ' '; }

mount -t tmpfs -o mode=755 run /run || exit 1 # where vmtwind's sockets are
fs=$work/fs
mkdir "$fs"
truncate -s 48M "$work/img"
if ! { mkfs.ext4 -q "$work/img" && mount -o loop "$work/img" "$fs"; } 2>/dev/null; then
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
# shellcheck source=tests/ctl/corosync.sh
. tests/ctl/corosync.sh
# shellcheck source=tests/ctl/standin.sh
. tests/ctl/standin.sh
# shellcheck source=tests/ctl/boundary.sh
. tests/ctl/boundary.sh
# shellcheck source=tests/ctl/force.sh
. tests/ctl/force.sh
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
# shellcheck source=tests/ctl/advice.sh
. tests/ctl/advice.sh

for t in ${only:-usage bad_input from_file in_use good_host definition second_host destroy_older strange_states apparmor killed status status_names status_vm mode move status_silent false_vmtwind strangers strangers_message releases no_dump corosync log force discard branches verify replaced seed seed_copies seed_kept_copies seed_killed support}; do
	before=$failed
	"test_$t"
	[ "$failed" = "$before" ] || echo "in test_$t"
done
verdict
