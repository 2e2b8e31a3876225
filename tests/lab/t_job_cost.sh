# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154,SC2317 # sourced by run after lib/test.sh; parts are called by their names
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# make bench-jobs: what each command costs, and how that grows. tests/bench/README.md explains the rounds and the variables.

# shellcheck source=SCRIPTDIR/lib/console.sh
. "$test_home/lib/console.sh"
# shellcheck source=SCRIPTDIR/lib/birth.sh
. "$test_home/lib/birth.sh"
# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/lib/many.sh
. "$test_home/lib/many.sh"
# shellcheck source=SCRIPTDIR/lib/figures.sh
. "$test_home/lib/figures.sh"
# shellcheck source=SCRIPTDIR/lib/narrow.sh
. "$test_home/lib/narrow.sh"
trap 'leave; slow_link_off' EXIT

readonly base=${VT_BASE:-$(short_or_long 'mib=16 gib=1 snapshots=1 backups=2 units=1' 'mib=100 gib=20 snapshots=1 backups=2 units=3')}
readonly rounds=${VT_ROUNDS-$(short_or_long '' 'mib=1000 gib=200 snapshots=7 backups=20 units=25')}
readonly all_parts='birth disk looking changes snapshots backups hosts off' parts=${VT_PARTS:-}
readonly outside=/srv/large.qcow2 rows=$build/bench/jobs.txt
# These need systemd, a failure, a screen or a person, or are single steps of protect and unprotect.
readonly not_timed='setup update alert screen drill-picture lost force-primary force-start adopt create seed release destroy'
vms=0 memory_mib=32

# ---- one measurement ---------------------------------------------------------------------------------------------

busy_ms() { awk -v hz="$(getconf CLK_TCK)" '{ printf "%.0f", ($2 + $3 + $4 + $7 + $8) * 1000 / hz; exit }' /proc/stat; }
# On a terminal of the VM's host, or of the host $at. The line at the end closes the last time without output.
type_timed() { # EXIT-CODES WORD...
	local command
	printf -v command '%q ' time -qf %M -o /run/world/kib vmtwin "${@:2}"
	on "${at:-host1}" env SHELL=/bin/bash timeout 3600 script -qT /run/world/pauses -c "command $command; echo \$? | tee /run/world/code" /dev/null </dev/null |
		sed 's/.*\r\(.\)/\1/' &&
		[[ $(<"$world/code") = ["$1"] ]]
}
add_row() { # ROW COMMAND...: the command may leave kib and pauses
	local began busy ms
	echo 0 | tee "$world/kib" >"$world/pauses"
	busy=$(busy_ms) began=$(now_ms)
	need "$@"
	ms=$(($(now_ms) - began)) busy=$(($(busy_ms) - busy))
	echo "$1|$round|$ms|$busy|$(<"$world/kib")|$(sort -n "$world/pauses" | awk 'END { printf "%.0f", $1 * 1000 }')" >>"$rows"
}
cost() { add_row "$1" type_timed "${codes:-0}" "${@:2}"; } # ROW WORD...

all_green() { quiet_on host1 vmtwin status --json | json_says '[.units[].hosts[].colour] | unique == ["green"]'; }
# What a job has set going is not the next one's.
comes_to_rest() { need "the site is at rest" eval 'wait_for 900 all_green && on host1 timeout 300 crm_resource --wait'; }

# ---- the jobs ----------------------------------------------------------------------------------------------------

# As virt-install makes it, with data that no compression shortens and no backup has twice.
make_image() {
	on host1 bash -ec 'qemu-img create -q -f qcow2 -o lazy_refcounts=on,preallocation=metadata "$1" "$3G"
		head -c "$2M" /dev/urandom >"$1.data" && qemu-img convert -n -t none -f raw -O qcow2 "$1.data" "$1" && rm "$1.data"' - $outside "$mib" "$gib"
}
old_copy_goes() { job host1 leftovers | grep -o "host[12]:/[^ ]*$1[^ ]*" | sort -u | xargs -rn1 "$test_home/lab" run "$lab_name" host1 vmtwin leftovers --yes --delete; }

part_birth() {
	cost new new born --stay-off -- --osinfo linux2020 --virt-type qemu --memory 32 --graphics none --network none --import --disk $outside
	cost unprotect unprotect born
	need "the other host forgets it" old_copy_goes born
	cost protect protect born
	cost delete delete born --yes
}

part_disk() {
	need "the guest gets a disk outside" virsh_on host1 attach-disk vm1 $outside vdc --subdriver qcow2 --cache none --persistent
	cost import-disk import-disk vm1 vdc
	cost add-disk add-disk vm1 "${gib}G"
	cost grow-disk grow-disk vm1 vdb "+${gib}G"
	need "the VM stops" job host1 stop vm1
	cost "grow-disk, while off" grow-disk vm1 vdb "+${gib}G"
	need "both disks go" remove_disks
	need "the VM starts" job host1 start vm1
}
remove_disks() {
	local disk
	for disk in $(virsh_on host1 domblklist vm1 --inactive | grep -o '^ *vd[b-z]'); do job host1 remove-disk vm1 "$disk" --yes || return; done
	on host1 rm -rf "$vm_dir/unused"
}

# The VM that the other parts work on.
vm_gets_its_size() {
	local i
	need "it gets a disk for its next start" virsh_on host1 attach-disk vm1 $outside vdb --subdriver qcow2 --cache none --config
	cost "import-disk, not in use" import-disk vm1 vdb
	need "it runs with that" job host1 restart vm1
	for ((i = 1; i <= snapshots; i++)); do need "snapshot $i" job host1 snapshot vm1 "s$i"; done
	repository=$nas/$round
	need "a repository" eval 'on_both rm -f /etc/vmtwin/backup.* && forget_records && make_repository "${VT_BACKUP_WITH:-restic}"'
	cost "backup, the first" backup vm1
	for ((i = 2; i <= backups; i++)); do need "backup $i" job host2 backup vm1 --frequent; done
	comes_to_rest
}

console_shows_all() { page visit "$console_url" && page sees body "app$vms|vm1"; }
part_looking() {
	cost status status
	cost explain explain vm1
	cost log log vm1
	cost follow follow vm1
	cost metrics metrics
	cost settings settings
	cost leftovers leftovers
	cost on on host2 explain vm1
	at=host2 codes=01 cost check check
	cost verify verify vm1
	cost support support vm1 --output "/srv/support-$round.tar.gz"
	add_row "the console's first page" console_shows_all
}

part_changes() {
	cost set set vm1 "restarts=$((RANDOM % 50 + 2))"
	cost "set memory=" set vm1 "memory=$((++memory_mib))M"
	cost edit edit vm1 -- --edit --metadata "description=$RANDOM"
	cost mode mode vm1 sync
	cost tune-disks tune-disks vm1
	cost restart restart vm1
	cost "restart --now" restart vm1 --now
	cost rename rename vm1 renamed
	need "it gets its name back" job host1 rename renamed vm1
}

part_snapshots() {
	cost snapshot snapshot vm1 timed
	cost revert revert vm1 timed --yes
	cost "snapshot --delete" snapshot vm1 timed --delete
	cost clone clone vm1 copy
	need "the clone is deleted" job host1 delete copy --yes
}

part_backups() {
	cost backup backup vm1
	cost "backup --list" backup vm1 --list
	cost "backup --check" backup --check
	at=host2 cost view view vm1 -- true
	codes=05 cost drill drill vm1 --timeout 10s
	cost "restore --as" restore vm1 --as restored --yes
	need "that VM is deleted" job host1 delete restored --yes
	cost restore restore vm1 --yes
}

part_hosts() {
	comes_to_rest
	cost move move vm1
	cost "move --restart" move vm1 --restart
	add_row "discard-fork, until green" eval 'job host2 discard-fork vm1 --even-so --yes && wait_for 900 is_green'
	cost "shutdown --dry-run" shutdown --site --dry-run
	comes_to_rest
	cost standby standby host1
	cost unstandby unstandby host1
	need "the VMs return" eval 'job host1 standby host2 && job host1 unstandby host2'
}

part_off() {
	cost stop stop vm1
	cost repair-disks repair-disks vm1
	cost start start vm1
	cost "stop --now" stop vm1 --now
}

vm_is_small_again() {
	local name
	need "the VM is off" job host1 stop vm1
	for name in $(job host1 status vm1 --json | jq -r '[.. | .snapshots? // empty][0][]?.name'); do
		need "snapshot $name is deleted" job host1 snapshot vm1 "$name" --delete
	done
	cost remove-disk remove-disk vm1 vdb --yes
	need "what was set aside is deleted" old_copy_goes vm1
	need "the VM starts" job host1 start vm1
	rm -rf "${world:?}/nas/$round"
	need "the machine gets its room back" on_both fstrim "$images"
}

# ---- the rounds --------------------------------------------------------------------------------------------------

one_round() { # base|KEY=VALUE
	local round=$1 mib gib snapshots backups units part had=$vms
	# shellcheck disable=SC2086 # words
	local $base ${1#base}
	note "---- $mib MiB of data in an image of $gib GiB, $snapshots snapshots, $backups backups, $units VMs"
	((units - 1 <= had)) || { vms=$((units - 1)) && need "$units VMs" units_made $((had + 1)); }
	need "an image" make_image
	comes_to_rest
	for part in $all_parts; do
		[ "$part" != looking ] || vm_gets_its_size
		[[ " ${parts:-$part} " != *" $part "* ]] || "part_$part"
	done
	vm_is_small_again
}

lacks_no_command() {
	sed -En 's/^(COMMAND\([a-z_]+, |ELSEWHERE\()"([a-z-]+)", GROUP_.*/\2/p' "$repo/replicator/commands/table.h" >"$world/commands"
	[ -s "$world/commands" ] && ! grep -vxFf <(grep -o '^[a-z-]*' "$rows"; tr ' ' '\n' <<<"$not_timed") "$world/commands"
}

mkdir -p "${rows%/*}" && : >"$rows"
[ "$(vm_host)" = host1 ] || need "the VM goes to host1" job host1 move vm1
need "the idle guest is built" template_made
need "vmtwin-watch starts" watch_begins
[ "$VT_SOAK" = no ] || watch_seldom
browser_start
narrow_to 1000 200
visit host1
for round in base $rounds; do one_round "$round"; done
[ -n "$parts" ] || check "each command of the table is timed, or it is said why not" lacks_no_command
awk -F'|' -f "$repo/tests/bench/jobs.awk" "$rows" | while IFS= read -r line; do figure "$line"; done
