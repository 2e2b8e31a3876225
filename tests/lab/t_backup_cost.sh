# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# make bench-backup: the figures of PERFORMANCE.md. tests/bench/README.md explains them, and the variables. No figure is asserted.
# The short form only shows that the measurement still works, with one engine that the seed chooses.
# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/lib/backup_data.sh
. "$test_home/lib/backup_data.sh"
# shellcheck source=SCRIPTDIR/lib/backup_meter.sh
. "$test_home/lib/backup_meter.sh"

readonly all_engines=(borg restic) drawn=$((RANDOM % 2))
readonly phases=${VT_PHASES:-commits changes holes} engines=${VT_BACKUP_WITH:-$(short_or_long "${all_engines[drawn]}" "${all_engines[*]}")}
readonly takeover=${VT_TAKEOVER:-$(short_or_long move power-cut)}
read -ra data_mib <<<"${VT_DATA_MIB:-$(short_or_long 32 '1024 4096')}"
read -ra image_gib <<<"${VT_IMAGE_GIB:-$(short_or_long 1 '20 200')}"
readonly image=$vm_dir/data.qcow2 every_s=300 a_day=288
repositories=0

# An empty one, so that nothing is deduplicated or read back.
new_repository() { # ENGINE
	rm -rf "${world:?}/nas/${repository##*/}"
	repository=$nas/$1-$((++repositories))
	configure "$1 = $repository" "keep = all" "every = 5min"
	need "a repository of $1" job host1 backup --init
	need "... on both hosts" copy_settings host1
}

# What the timer does every five minutes: the secondary makes a lean backup, and the primary updates its hashes.
frequent() { job "$1" backup --frequent vm1; } # HOST

settle() {
	need "both hosts are green" becomes_green
	primary=$(vm_host) && secondary=$(other "$primary") && on_both sync -f /srv && sync -f "$world"
}

first_backup() { # WHAT ENGINE
	new_repository "$2"
	settle
	cp "$console" "$world/before.log"
	reported "$1" "$secondary" job "$secondary" backup vm1
	need "the primary has hashed too" both_have_hashed
}

# ---- commits -----------------------------------------------------------------------------------------------------

# Sets rate to the median of the rounds.
commits_at_rest() { # WHAT FILE
	local rounds
	rounds=$(for _ in $(short_or_long 1 '1 2 3'); do commit "$primary" "$2" "$(short_or_long 1 4)"; done | cut -d' ' -f1 | sort -n)
	need "$1" test -n "$rounds"
	rate=$(awk '{ all[NR] = $1 } END { print all[int((NR + 1) / 2)] }' <<<"$rounds")
	figure "$1: $rate commits a second (rounds: ${rounds//$'\n'/ })"
}

both_frequent() { frequent "$secondary" && frequent "$primary"; }

phase_commits() {
	local file=$vm_dir/data.raw engine untracked rate fio beside longest_ms share
	need "${data_mib[0]} MiB of data" make_data "${data_mib[0]}"
	need "... in the unit" put "$primary" data "$file"
	settle
	commits_at_rest "before any backup" "$file"
	untracked=$rate
	for engine in $engines; do
		first_backup "$engine, the file for commits, first backup" "$engine"
		commits_at_rest "$engine, with tracking" "$file"
		commit "$primary" "$file" 3600 >"$world/beside" &
		fio=$!
		metered "$engine, a backup beside commits" "$secondary" both_frequent
		touch "$world/enough"
		wait $fio
		read -r beside longest_ms <"$world/beside" || { fail "fio commits beside the backup"; exit 1; }
		figure "$engine, during a backup of $seconds s: $beside commits a second, longest wait $longest_ms ms"
		share=$(calc 4 "$seconds < $every_s ? $seconds / $every_s : 1")
		figure "$engine, commits of those before any backup: $(calc 2 "$rate / $untracked") with tracking," \
			"$(calc 2 "$beside / $untracked") during a backup," \
			"$(calc 2 "($share * $beside + (1 - $share) * $rate) / $untracked") with a backup every 5 minutes"
	done
	on "$primary" rm "$file"
}

# ---- changes -----------------------------------------------------------------------------------------------------

# The same image and change in a paused VM without a mirror. Sets their_day_s: after a takeover it begins with a full backup again.
measure_virtnbdbackup() { # WHAT
	local disk=/srv/plain.qcow2 host=$secondary full_s virtnbd=(virtnbdbackup --domain plain --compress --output "$nas/plain" --level)
	"$repo/tests/guest/mkxml" --sector plain "$(<"$guest/type")" $disk /run/world/plain.log >"$world/plain.xml"
	need "a plain VM's disk" put "$host" image $disk
	need "... and the VM" on "$host" virsh 'define /run/world/plain.xml; start --paused plain'
	metered "$1, full backup" "$host" on "$host" "${virtnbd[@]}" full
	figure "$1, full backup: $seconds s, $grown_mib MiB added; memory: $engine_mib MiB"
	full_s=$seconds
	need "QEMU stores its bitmap" on "$host" virsh destroy --graceful plain
	need "five minutes of writes" replay "$host" $disk
	need "QEMU loads its bitmap" on "$host" virsh start --paused plain
	metered "$1, incremental backup" "$host" on "$host" "${virtnbd[@]}" inc
	figure "$1, incremental backup: $seconds s, $grown_mib MiB added; memory: $engine_mib MiB"
	their_day_s=$(calc 0 "($a_day - 1) * $seconds + $full_s")
	figure "$1: the incremental takes $(calc 3 "$seconds / $full_s") of the full; a day with a takeover takes $their_day_s s;" \
		"a day without one adds $(calc 1 "$a_day * $grown_mib / 1024") GiB"
	need "the plain VM goes" on "$host" virsh 'destroy plain; undefine --checkpoints-metadata plain'
	on "$host" rm -r $disk "$nas/plain"
}

take_over() {
	if [ "$takeover" = move ]; then
		need "the VM moves" job "$primary" move vm1 "$secondary"
	else
		local found=$(($(founds) + 1))
		need "power cut of $primary" lab power-cut "$lab_name" "$primary"
		need "the VM comes back" read_back $found
	fi
	settle
}

measure_changes() { # WHAT ENGINE
	local first_s second_s second_mib hashes_s day_s
	need "the image is in the unit" put "$primary" image "$image"
	first_backup "$1, first backup" "$2"
	first_s=$seconds
	reported "$1, backup without a change" "$secondary" frequent "$secondary"

	need "five minutes of writes" replay "$primary" "$image"
	reported "$1, second backup" "$secondary" frequent "$secondary"
	second_s=$seconds second_mib=$grown_mib
	metered "$1, the primary's hashes" "$primary" frequent "$primary"
	hashes_s=$seconds
	figure "$1, the primary's hashes: $seconds s; memory: vmtwin $own_mib MiB"

	need "five minutes of writes" replay "$primary" "$image"
	take_over
	reported "$1, backup after a $takeover" "$secondary" frequent "$secondary"
	day_s=$(calc 0 "($a_day - 1) * $second_s + $seconds")
	figure "$1: the second takes $(calc 3 "$second_s / $first_s") of the first; a day with a $takeover takes $day_s s," \
		"and $(calc 0 "$a_day * $hashes_s") s on the primary; a day adds $(calc 1 "$a_day * $second_mib / 1024") GiB before thinning"
	[ -z "$their_day_s" ] || figure "$1: over that day, $(calc 2 "$their_day_s / $day_s") times the speed of virtnbdbackup"
	on "$primary" rm "$image"
}

phase_changes() {
	local mib engine their_day_s=''
	for mib in "${data_mib[@]}"; do
		need "$mib MiB in an image of ${image_gib[0]} GiB" make_image "$mib" "${image_gib[0]}"
		figure "five minutes of writes: $(make_iolog "$mib")"
		if command -v virtnbdbackup >/dev/null; then measure_virtnbdbackup "virtnbdbackup, $mib MiB"; else skip "no virtnbdbackup"; fi
		for engine in $engines; do measure_changes "$engine, $mib MiB" "$engine"; done
	done
}

# ---- holes -------------------------------------------------------------------------------------------------------

# The newest backup, in place. Its time includes the guest's shutdown and the VM's start.
restore() { # WHAT
	local found=$(($(founds) + 1))
	metered "$1" "$primary" job "$primary" restore vm1 --yes
	figure "$1: $seconds s; memory: vmtwin $own_mib MiB, engine $engine_mib MiB"
	find_kept
	need "the guest starts" wait_for "$boot_limit_s" eval '[ "$(founds)" -ge $found ]'
	check "... with what it had flushed before the backup" follows "$world/before.log"
	need "the replaced files go" job "$primary" leftovers --delete "$kept" --yes
}

# The data as a plain file, in a repository of the engine's own, with its default settings. It is extracted to the host's disk.
extract_bare() { # WHAT ENGINE
	local repository=$nas/bare save='restic init && restic backup data' extract='restic restore latest --target .'
	[ "$2" != borg ] || save='borg init --encryption repokey-blake2 && borg create ::bare data' extract='borg extract ::bare'
	need "$2 saves the bare data" by_hand "$primary" "cd /run/world && $save && sync -f ."
	metered "$1" "$primary" by_hand "$primary" "mkdir /srv/bare && cd /srv/bare && $extract && sync data"
	figure "$1: $seconds s"
	on "$primary" rm -r /srv/bare "$repository"
}

phase_holes() {
	local mib=${data_mib[0]} gib engine what longer
	local -A empty_s bare_s backup_s restore_s
	need "$mib MiB of data" make_data "$mib"
	for engine in $engines; do
		first_backup "$engine, without the image, backup" "$engine"
		restore "$engine, without the image, restore"
		empty_s[$engine]=$seconds
		settle
		extract_bare "$engine alone extracts $mib MiB" "$engine"
		bare_s[$engine]=$seconds
	done
	for gib in "${image_gib[@]}"; do
		need "$mib MiB in an image of $gib GiB" make_image "$mib" "$gib"
		for engine in $engines; do
			what="$engine, $mib MiB in $gib GiB"
			need "the image is in the unit" put "$primary" image "$image"
			first_backup "$what, backup" "$engine"
			: "${backup_s[$engine]:=$seconds}"
			longer=$(calc 2 "$seconds / ${backup_s[$engine]}")
			on "$primary" rm "$image"
			restore "$what, restore"
			: "${restore_s[$engine]:=$seconds}"
			check "... and the image is the same" on "$primary" qemu-img compare "$image" /run/world/image
			figure "$what: the restore has $(calc 2 "${bare_s[$engine]} / $seconds") of the engine's own speed;" \
				"the image adds $(calc 2 "$seconds - ${empty_s[$engine]}") s to it, and the engine alone takes ${bare_s[$engine]} s"
			[ "$gib" = "${image_gib[0]}" ] || figure "$what, of the times in ${image_gib[0]} GiB:" \
				"backup $longer, restore $(calc 2 "$seconds / ${restore_s[$engine]}")"
		done
	done
	on "$primary" rm "$image"
}

for phase in $phases; do need "there is a phase $phase" declare -F "phase_$phase"; done
for engine in $engines; do need "$engine is borg or restic" grep -qxE 'borg|restic' <<<"$engine"; done
need "a takeover is a move or a power-cut" grep -qxE 'move|power-cut' <<<"$takeover"
need "a share" nas_begins
settle
# Always in this order: commits begins with a unit that has never had a backup.
for phase in commits changes holes; do
	[[ " $phases " != *" $phase "* ]] || "phase_$phase"
done
check "$(verdict)" nothing_lost
