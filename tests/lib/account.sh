# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# The processor time of a shell and all that it starts. To be sourced.
#
# It takes a control group: nobody waits for a daemon, or for the processes of a host that loses power, so `times` misses them.

# Where the old hierarchy cpuacct stands alone it is taken, because nothing else depends on it.
account_here() {
	awk -F'[: ]' 'NR == FNR { path[$2] = $3; next }
		/ - cgroup .* rw,cpuacct$/ { old = $6 path["cpuacct"] }
		/ - cgroup2 / { new = $6 path[""] }
		END { print old ? old : new }' /proc/self/cgroup /proc/self/mountinfo
}

# Sets VT_ACCOUNT, which is empty where no group can be made.
account_open() {
	VT_ACCOUNT=$(account_here)/vmtwin-test-$BASHPID
	{ [ -w "${VT_ACCOUNT%/*}/cgroup.procs" ] && mkdir "$VT_ACCOUNT" && echo $BASHPID >"$VT_ACCOUNT/cgroup.procs"; } 2>/dev/null || VT_ACCOUNT=''
	export VT_ACCOUNT
}

account_close() {
	[ -z "$VT_ACCOUNT" ] || { echo $BASHPID >"${VT_ACCOUNT%/*}/cgroup.procs" && find "$VT_ACCOUNT" -depth -type d -delete; } 2>/dev/null || :
}

# account_s [BEFORE]: the seconds so far, less BEFORE; "?" without a group.
account_s() {
	local used
	if [ -z "${VT_ACCOUNT:-}" ]; then
		echo '?'
	elif read -r used 2>/dev/null <"$VT_ACCOUNT/cpuacct.usage"; then
		echo $(((used + 500000000) / 1000000000 - ${1:-0}))
	else
		read -r _ used <"$VT_ACCOUNT/cpu.stat" && echo $(((used + 500000) / 1000000 - ${1:-0}))
	fi
}
