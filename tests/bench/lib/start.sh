# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared between the parts; here is whose sources this
# What every benchmark begins with: where things are, how long it measures, what must be there.

repo=$(cd "$here/../.." && pwd)
build=${VT_BUILD:-$repo/build}
lab=$repo/tests/lab/lab
name=bench-$$
tree=$build/tree
seconds=${BENCH_SECONDS:-5} rounds=${BENCH_ROUNDS:-} fs=ext4 no_kvm=--no-kvm
readonly file_mib=256 small_mib=24 # the second for each of ten programs
readonly workloads=$here/workloads

say() { echo "bench: $*" >&2; }
die() { say "$*"; exit 1; }
# shellcheck source=SCRIPTDIR/../../lib/wait.sh
. "$repo/tests/lib/wait.sh"

# One second is for a look at whether all of it works.
check_times() {
	[ -n "$rounds" ] || { [ "$seconds" = 1 ] && rounds=1 || rounds=3; }
	[[ $seconds =~ ^[1-9][0-9]{0,2}$ && $rounds =~ ^[1-9][0-9]?$ ]] ||
		die "BENCH_SECONDS is 1 to 999 and BENCH_ROUNDS 1 to 99, not '$seconds' and '$rounds'"
}

need_files() { # TARGET FILE...
	local target=$1 path
	shift
	[ "$(id -u)" = 0 ] || die "needs root for namespaces and mounts"
	command -v fio jq >/dev/null || die "no fio or no jq: packaging/deps bench installs them"
	for path; do
		[ -e "$path" ] || die "no $path: make $target"
	done
}

# "NAME DEPTH OPTION..." of fio's workloads at a site.
fio_workloads() { # SITE
	awk -v site="$1" '$1 == "workload" { line = $4 ~ /^--/ ? substr($0, length($1) + 2) : "" }
		line != "" && $1 == "on" && $2 == site { print line }' "$workloads"
}

# Everything goes with the hosts, whatever ends this.
down_at_the_end() {
	trap '"$lab" down "$name"' EXIT
	trap 'exit 130' INT TERM HUP
}
