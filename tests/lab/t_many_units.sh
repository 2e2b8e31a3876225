# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh; bash -c gets its own variables
# Guest: sector
# Afterwards: any state
# Fifty units beside vm1, all mirrored, none written to: what vmtwin's own processes take of a host.

readonly units=50
watched_s=$(short_or_long 10 60)
readonly call=/run/world/ctl-call
cp "$build/tests/ctl-call" "$world/" # the hosts have their own /var and /tmp, where the source may lie

# Directory, unit, worker: as `vmtwin create` and the agent do it, without 50 mirrors for Pacemaker to run.
units_made() { # HOST
	on "$1" bash -c 'for ((i = 1; i <= $1; i++)); do
			dir=/srv/many/u$i
			mkdir -p /srv/many
			[ "$(hostname)" != host1 ] || { mkdir "$dir" && truncate -s 1G "$dir/disk.raw" &&
				sed "s|/var/lib/libvirt/images/vm1/vm1.qcow2|$dir/disk.raw|; s/qcow2/raw/; s/>vm1</>u$i</; s/>192</>32</" /run/world/guest/vm1.xml >"$dir/u$i.xml"; } || exit 1
			vmtwin create "u$i" --directory "$dir" --port $((7800 + i)) --hosts host1,host2 --good-host host1 >/dev/null || exit 1
		done' - $units
}
units_told() { # HOST REQUEST
	on "$1" bash -c 'for ((i = 1; i <= $1; i++)); do "$2" -t 60000 cmd="$3" "unit=u$i" timeout_ms=50000 >/dev/null || exit 1; done' \
		- $units "$call" "$2"
}
# Readiness has the whole configuration to look at, but the cluster leaves the mirrors alone and starts no VM.
units_configured() {
	local i xml
	set_of() { echo "<$1 id='$2-$1'><nvpair id='$2-$3' name='$3' value='$4'/></$1>"; } # KIND ID NAME VALUE
	for ((i = 1; i <= units; i++)); do
		xml+="<clone id='u$i-mirror-clone'>$(set_of meta_attributes "c$i" promotable true)<primitive id='u$i-mirror' class='ocf' provider='vmtwin'
			type='mirror'>$(set_of instance_attributes "m$i" unit "u$i")$(set_of meta_attributes "m$i" is-managed false)</primitive></clone>
			<primitive id='u$i' class='ocf' provider='vmtwin' type='vm'>$(set_of instance_attributes "v$i" unit "u$i")
			$(set_of meta_attributes "v$i" target-role Stopped)</primitive>"
	done
	on host1 cibadmin --modify --allow-create --scope resources --xml-text "<resources>$xml</resources>" &&
		on host1 timeout 300 crm_resource --wait
}
# Milliseconds that a program has used, with the programs that it has run.
used_ms() { # HOST PROGRAM
	echo $((($(on "$1" bash -c 'sed "s/.*) //" "/proc/$(pgrep -ox "$1")/stat"' - "$2" | cut -d" " -f12-15 | tr " " +)) * 1000 / $(getconf CLK_TCK)))
}
paired() { [ "$(quiet_on host1 vmtwin status | grep -c ' SECOND  *green')" = $((units + 1)) ]; }

# "CPU-TICKS KIB" of what runs on HOST for idle units: vmtwind, its helpers, all workers but vm1's. Shared memory counts once.
taken() { # HOST
	on "$1" bash -c 'ticks=0 kib=0 busy=$(head -n1 /run/vmtwin/vm1.pid)
		for pid in $(pgrep "^vmtwin"); do
			[ "$pid" != "$busy" ] || continue
			# a short-lived helper may be gone
			read -r used < <(sed "s/.*) //" "/proc/$pid/stat" 2>/dev/null | cut -d" " -f12,13 | tr " " +) &&
				read -r _ pss _ < <(grep -s ^Pss: "/proc/$pid/smaps_rollup") || continue
			ticks=$((ticks + used)) kib=$((kib + pss))
		done
		echo $ticks $kib'
}
measure() { # HOST
	local before after kib percent program
	local -A used
	read -r before _ < <(taken "$1")
	for program in $programs; do used[$program]=$(used_ms "$1" "$program"); done
	let_run "$watched_s"
	for program in $programs; do
		note "$1: $program has used $(($(used_ms "$1" "$program") - used[$program])) ms of a processor in $watched_s s"
	done
	read -r after kib < <(taken "$1")
	percent=$(awk "BEGIN { printf \"%.2f\", ($after - $before) * 100 / $(getconf CLK_TCK) / $watched_s }")
	note "$1: $units idle units take $percent % of a processor and $((kib / 1024)) MiB"
	check "$1: less than 500 MiB" test "$kib" -lt $((500 * 1024))
}

for host in host1 host2; do check "$host: $units units are made" units_made "$host" || exit; done
for host in host1 host2; do check "$host: they start" units_told "$host" start || exit; done
check "host1 is their primary" units_told host1 promote || exit
check "the cluster knows them" units_configured || exit
check "all are mirrored and ready" wait_for 120 paired || { quiet_on host1 vmtwin status | head; exit; }
programs="vmtwin-ready vmtwind"
measure host1
measure host2
check "vmtwin-watch starts" watch_begins
let_run $((2 * watched_s)) # it asks Pacemaker more often at first
programs="vmtwin-watch vmtwind"
measure host1
check "it has them all" says 0 "^VMTWIN .* units=$((units + 1));" on host1 bash -c 'vmtwin status --nagios || :'
note "state.json has $(on host1 stat -c %s /run/vmtwin-watch/state.json) bytes; vmtwin metrics takes $(on host1 bash -c 'TIMEFORMAT=%U+%S; time vmtwin metrics >/dev/null' 2>&1) s"
for host in host1 host2; do check "$host: they stop" units_told "$host" stop; done
check "PRIM and SECOND green" becomes_green
