# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# After 1 % of a disk has changed, a backup reads at most 5 % on each host, as its disk counts the bytes: also after a restart of the VM,
# a live move, and a power cut of either host, which adds what the activity log lists. VT_PARTS: some of restic and borg.
# shellcheck source=SCRIPTDIR/lib/changes.sh
. "$test_home/lib/changes.sh"

readonly data_mib=1536 places=2
round=0

one_percent_changes() {
	local place
	round=$((round + 1))
	for ((place = 0; place < places; place++)); do
		need "$what: the guest writes" guest_changes "$round" $((place * 300000 + round * 9000)) $((data_mib * 1024 / 100 / places))
	done
}
logged_mib() { # HOST (docs/internals/DISK-FORMAT.md)
	on "$1" cat "$store/meta/log" | perl -e 'read STDIN, $_, 512;
		while (read STDIN, $_, 512) { $regions += grep /[^\0]/, unpack "x16 (a12)40" } print $regions * 4'
}
backup_reads_little() { # [MORE_MIB]
	local host mib limit=$((data_mib / 20 + ${1:-0}))
	declare -A before=([host1]=$(kib_read_by host1) [host2]=$(kib_read_by host2))
	need "$what: a backup" job "$(vm_host)" backup vm1
	need "$what: the other host has hashed too" both_have_hashed
	for host in host1 host2; do
		mib=$((($(kib_read_by $host) - before[$host]) / 1024))
		check "$what: $host has read $mib MiB of $data_mib, and may read $limit" test $mib -le $limit -a $mib -ge $((data_mib / 100))
	done
}
after_a_power_cut_of() { # HOST
	local logged reads host=$1
	one_percent_changes
	logged=$(($(logged_mib host1) > $(logged_mib host2) ? $(logged_mib host1) : $(logged_mib host2)))
	check "$what: the log lists $logged MiB" test "$logged" -gt 0 -a "$logged" -lt $((data_mib / 10))
	reads=$(founds)
	[ "$host" != "$(vm_host)" ] || reads=$((reads + 1))
	lab power-cut "$lab_name" "$host"
	need "$what: the hosts are apart" wait_for 120 not is_mirrored
	need "$what: the VM runs" read_back "$reads"
	need "$what: green" becomes_green
	backup_reads_little "$logged"
}

with_engine() {
	local reads
	what="$engine, at first"
	use_engine "$engine"
	need "$what: a backup" job "$(vm_host)" backup vm1
	need "$what: the other host has hashed too" both_have_hashed
	what="$engine, after a change"
	one_percent_changes
	backup_reads_little

	what="$engine, after a restart" reads=$(founds)
	one_percent_changes
	need "$what: it is done" job host1 restart vm1
	need "$what: the VM runs" read_back $((reads + 1))
	backup_reads_little

	what="$engine, after a live move"
	[ "$engine" = borg ] || one_percent_changes
	need "$what: it is done" says 0 "live" job host1 move vm1
	need "$what: green" becomes_green
	if [ "$engine" = borg ]; then
		need "$what: borg reads all once on this host" job "$(vm_host)" backup vm1
		need "$what: the other host has hashed too" both_have_hashed
		need "$what: the VM moves back" job host1 move vm1
		need "$what: green" becomes_green
		one_percent_changes
	fi
	backup_reads_little

	# The log of this pair era lists too much, such as the new image as a whole.
	what="$engine, in a new pair era"
	lab power-cut "$lab_name" "$(second)"
	need "$what: the hosts are apart" wait_for 120 not is_mirrored
	need "$what: green" becomes_green
	need "$what: a backup" job "$(vm_host)" backup vm1
	need "$what: the other host has hashed too" both_have_hashed

	what="$engine, after a power cut of the secondary"
	after_a_power_cut_of "$(second)"
	what="$engine, after a power cut of the primary"
	after_a_power_cut_of "$(vm_host)"
	check "$engine: the last backup has the disk as it is" backup_has_the_disk
	backups_end
}

need "a disk with $data_mib MiB" gets_disk_with $data_mib
for engine in ${VT_PARTS:-$(short_or_long restic "restic borg")}; do with_engine; done
check "$(verdict)" nothing_lost
