# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# make bench-backup: the figures of PERFORMANCE.md. VT_PHASES chooses among them. No figure is asserted.
# shellcheck source=SCRIPTDIR/lib/backup.sh
. "$test_home/lib/backup.sh"
# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

readonly data=$vm_dir/data.raw engines="borg restic"
figure() { echo "       figure: $*"; }
use() { configure "$1 = $nas/$1" "keep = all"; } # ENGINE
used_kib() { du -sk "$world/nas/$1" | cut -f1; }

# No two blocks are alike, and each shrinks to a quarter.
fill() { # GIB
	on "$(vm_host)" fio --name=fill --filename="$data" --rw=write --bs=1M --size="$1G" --direct=1 --ioengine=libaio --iodepth=8 \
		--fallocate=none --refill_buffers --buffer_compress_percentage=75 --buffer_compress_chunk=4k --randrepeat=0 --end_fsync=1 --output=/dev/null
}

timed_backup() { # WHAT ENGINE
	local before
	use "$2" && before=$(used_kib "$2") || return
	check "$1: $2" on "$(second)" /usr/bin/time -o /run/world/cost -f '%e %M' vmtwin backup vm1 || return
	figure "$1, $2: $(awk '{ printf "%.0f s, %d MiB of memory", $1, $2 / 1024 }' "$world/cost"), $((($(used_kib "$2") - before) / 1024)) MiB added"
}

# Anywhere in 2 GiB, so nearly each write is the first to its grain.
commits() { # WHAT
	quiet_on "$(vm_host)" fio --name=commit --filename="$data" --rw=randwrite --bs=4k --size=2G --direct=1 --fdatasync=1 --randrepeat=0 \
		--runtime=8 --time_based --output-format=json >"$world/fio" || return
	figure "$1: $(jq -r '.jobs[0] | "\(.write.iops | round) commits a second, longest wait \([.write.lat_ns.max, .sync.lat_ns.max] | max / 1e6 | round) ms"' "$world/fio")"
}

phase_small() {
	local engine
	for engine in $engines; do timed_backup "2 GiB, first" "$engine" && timed_backup "2 GiB, second" "$engine"; done
}

phase_commits() {
	local engine
	for engine in $engines $engines; do
		use "$engine" && commits "no backup" && need "a backup" backup_begins "$(second)" && commits "beside $engine"
		[ ! -s "$world/backup.code" ] || figure "... which has ended too early"
		check "it ends well" backup_ends 0 "saved as"
	done
}

phase_failover() {
	local engine host
	host=$(vm_host)
	need "the data is a disk" on "$host" qemu-img convert -t none -O qcow2 "$data" "$vm_dir/data.qcow2"
	on "$host" rm "$data"
	need "... of the VM" virsh_on "$host" attach-disk vm1 "$vm_dir/data.qcow2" vdb --subdriver qcow2 --cache none --persistent
	need "both hosts know it" judged "$host"
	for engine in $engines; do timed_backup "before a failover" "$engine"; done
	need "power cut of $host" lab power-cut "$lab_name" "$host"
	need "the VM comes back" read_back $(($(founds) + 1))
	need "$host comes back" becomes_green
	for engine in $engines; do timed_backup "after a failover" "$engine"; done
	host=$(vm_host)
	if command -v virtnbdbackup >/dev/null; then
		# A failover has made its checkpoints worthless, so it begins a new series.
		check virtnbdbackup on "$host" virtnbdbackup -d vm1 -l full --compress -o $nas/nbd &&
			figure "after a failover, virtnbdbackup with compression: $(($(used_kib nbd) / 1024)) MiB added"
	fi
	need "the disk goes" virsh_on "$host" detach-disk vm1 vdb --config
	need "... with a restart" on "$host" vmtwin restart vm1
	on "$host" rm "$vm_dir/data.qcow2"
}

# restic reads each hole, which would take most of an hour for a TiB.
phase_thin() {
	on "$(vm_host)" truncate -s 1T "$data" && timed_backup "1 TiB, thin" borg
	on "$(vm_host)" truncate -s 16G "$data" && timed_backup "16 GiB, thin" restic
}

phase_large() {
	local engine
	need "20 GiB of data" fill 20
	for engine in $engines; do timed_backup "20 GiB, first" "$engine"; done
}

need "a share" nas_begins
for engine in $engines; do
	use "$engine" && need "a repository of $engine" on host1 vmtwin backup --init && copy_settings host1
done
need "2 GiB of data" fill 2
# The short form only shows that the measurement still works.
for phase in ${VT_PHASES:-$(short_or_long small 'small commits failover thin large')}; do "phase_$phase"; done
check "$(verdict)" nothing_lost
