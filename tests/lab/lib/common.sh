# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # lab_* variables are shared between the parts
# Shared by all parts of the lab: names and locks.

# shellcheck source=SCRIPTDIR/../../lib/wait.sh
. "$lab_home/../lib/wait.sh"
# shellcheck source=SCRIPTDIR/enter.sh
. "$lab_home/lib/enter.sh"

lab_base=${VMTWIN_LAB_DIR:-/var/tmp/vmtwin-lab}
readonly kill_limit_s=15 boot_limit_s=30 lock_limit_s=90 up_limit_s=60
lab_name='' lab_dir=''

say() { echo "lab${lab_name:+ $lab_name}: $*" >&2; }
die() { say "$*"; exit 1; }

set_lab() {
	[[ $1 =~ ^[a-z0-9][a-z0-9-]{0,20}$ ]] || die "bad name '$1': use up to 21 of a-z, 0-9 and -"
	lab_name=$1
	lab_dir=$lab_base/$1
}

# Reads what `lab up` wrote: lab_hosts, lab_fs, lab_net, lab_owner, lab_owner_start, lab_autoboot, lab_qdevice.
load_lab() {
	[ -e "$lab_dir/conf" ] || die "no such lab: bring it up with 'lab up $lab_name'"
	# shellcheck source=/dev/null
	. "$lab_dir/conf"
}

check_host() {
	local host
	for host in $lab_hosts; do
		[ "$host" = "${1:-}" ] && return 0
	done
	die "no host '${1:-}' in this lab: it has $lab_hosts"
}

# A pause without a process of its own.
exec {pause_fd}<> <(:)
pause() { read -r -t "$1" -u "$pause_fd" _ || :; }

# with_lock DIR CMD...: the directory itself is the lock, so that none is left behind. Daemons started by CMD must
# close descriptor 9.
with_lock() {
	local dir=$1
	shift
	(
		exec 9<"$dir" || exit 1
		flock -w "$lock_limit_s" 9 || die "busy for ${lock_limit_s}s: another command holds $dir"
		[ "$dir" -ef /proc/self/fd/9 ] || exit 1
		"$@"
	)
}

# One line in the record that power cuts can't touch.
power_log() {
	local now=${EPOCHREALTIME/,/.}
	echo "${now%???} $*" >>"$lab_dir/world/power.log"
}
