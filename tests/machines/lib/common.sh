# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034 # variables are used by the files that source this
# Where the machines lie. To be sourced first.

machines_home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
repo=$(cd "$machines_home/../.." && pwd)
build=${VT_BUILD:-$repo/build}
# Trees and packages below it are kept from run to run, until `make clean`; RELEASE-PID is one run's.
machines_base=${VMTWIN_MACHINES_DIR:-$build/machines}
export VMTWIN_MACHINES_DIR=$machines_base

say() { echo "machines: $*" >&2; }
die() { say "$*"; exit 1; }

# "MOUNT PATH" of this process's control group, in the hierarchies that systemd uses: the machines' are made below.
groups_here() {
	awk -F'[: ]' 'NR == FNR { if ($2 == "name=systemd") one = $3; if ($1 == "0") two = $3; next }
		/ - cgroup2 / { print $6, two }
		/ - cgroup .*name=systemd/ { print $6, one }' /proc/self/cgroup /proc/self/mountinfo
}

# Two systemds in one control group would end each other's services.
own_group() { # NAME
	local mount path
	while read -r mount path; do
		# Without a controller in the second hierarchy libvirt leaves VMs in its own group, and systemd never ends them.
		[ "$(cat "$mount$path/cgroup.subtree_control" 2>/dev/null || echo none)" ] || echo +hugetlb >"$mount$path/cgroup.subtree_control"
		mkdir -p "$mount$path/$1" && echo "$BASHPID" >"$mount$path/$1/cgroup.procs" || return 1
	done < <(groups_here)
}
