# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by the topics about backups, after test.sh
# A repository that both hosts reach, outside of them. VT_ENGINES: a folder with another borg and restic than the machine's.

nas=/srv/nas
repository=$nas/vms

on_both() { on host1 "$@" && on host2 "$@"; }
nas_begins() {
	local name
	mkdir -p "$world/nas" && on_both ln -sfn /run/world/nas $nas || return 1
	# Beside other labs an engine with the lowest priority would hardly get on. So it notes that priority, and leaves it.
	for name in borg restic; do
		printf '#!/bin/sh\necho "$(nice) $(ionice -p $$)" >/run/world/priority\nexec nice -n "-$(nice)" %s "$@"\n' \
			"${VT_ENGINES:-/usr/bin}/$name" >"$world/$name"
		on_both install "/run/world/$name" /usr/local/bin/ || return 1
	done
}
# Both hosts get the borg and restic of that release of Debian.
use_engines_of() { # bookworm|trixie
	need "borg and restic of $1" "$test_home/engines" "$build/unpacked/engines-$1" "$1"
	[ -d "$world/engines-$1" ] || cp -a "$build/unpacked/engines-$1" "$world/"
	VT_ENGINES=/run/world/engines-$1/bin
	need "both hosts have them" nas_begins
}
# The hosts have no ssh between them.
copy_settings() { # FROM
	on "$1" tar -C /etc/vmtwin -c backup.conf backup.password | on "$(other "$1")" tar -C /etc/vmtwin -x && on_both sync -f /etc/vmtwin
}
configure() { # LINE...
	on_both bash -c 'umask 077 && printf "%s\n" "$@" >/etc/vmtwin/backup.conf && sync -f /etc/vmtwin' - "$@"
}
# The configured repository is on a disk of HOST alone, so the other one cannot use it.
make_local_repository() { says 1 "$(other "$1") cannot use the repository" on "$1" vmtwin backup --init; } # HOST
# The pair forgets its last backups, so only the repository can tell that none is due.
forget_records() { on_both bash -c 'rm -rf /var/lib/vmtwin/outcomes/*'; }
backups_end() {
	on_both rm -rf /etc/vmtwin/backup.conf /etc/vmtwin/backup.password /var/cache/vmtwin /root/.config/borg /root/.cache $nas \
		/usr/local/bin/{borg,restic} &&
		forget_records && rm -rf "$world/nas"
}

# "BLOCK LINE" for each command in a section of the pages about backups.
guide_blocks() { # HEADING
	awk -v want="$1" '/^#+ / { inside = substr($0, length($1) + 2) == want } inside && /^    / { count += !was } { was = /^    / }
		inside && sub(/^    /, "") { print count, $0 }' "$repo/docs/guide/BACKUP.md" "$repo/docs/reference/BACKUP-BY-HAND.md"
}
guide() { guide_blocks "$1" | cut -d' ' -f2- | grep "^${2:-}"; } # HEADING [FIRST-WORD]
guide_block() { guide_blocks "$1" | sed -n "s/^$2 //p"; }        # HEADING NUMBER
# by_hand HOST COMMAND: as a person who has the password.
by_hand() {
	on "$1" bash -ec 'export BORG_PASSPHRASE=$(</etc/vmtwin/backup.password) BORG_REPO=$1 BORG_BASE_DIR=/root/.cache/by-hand
		export RESTIC_PASSWORD_FILE=/etc/vmtwin/backup.password RESTIC_REPOSITORY=$1 PATH=/usr/local/bin:$PATH
		eval "$2"' - $repository "$2"
}
# Fetches a point into /srv/restored with the engine alone, and puts its disks together as the guide says. COMMAND then runs there.
with_fetched() { # HOST borg|restic POINT COMMAND
	local fetch="borg extract --sparse ::$3"
	[ "$2" = borg ] || fetch="restic -q restore --tag good,$3 --target . latest"
	by_hand "$1" "rm -rf /srv/restored; mkdir /srv/restored; cd /srv/restored; $fetch
		if [ -d segments ]; then $(guide_block 'Without vmtwin' 3); fi
		[ ! -e segments.list ]; $4 || exit; rm -r /srv/restored"
}

largest_file() { find "$world/nas/${repository##*/}/data" -type f -printf '%s %p\n' | sort -n | tail -n 1 | cut -d' ' -f2; }
rot() { printf rotten | dd of="$1" bs=1 seek="${2:-$(($(stat -c %s "$1") / 2))}" conv=notrunc status=none; } # FILE [OFFSET]
# Damages the first chunk of one file of a borg point. In the repository's segments, a chunk's data follows its id of 32 bytes.
rot_in_point() { # HOST POINT FILE
	local id segment digit found=no
	id=$(by_hand "$1" "borg debug dump-archive ::$2 /dev/stdout" |
		jq -er --arg path "$3" '._items[] | select(.path == $path).chunks[0][0][-64:] | ascii_upcase') || return 1
	for segment in "$world/nas/${repository##*/}"/data/*/*; do
		for digit in $(basenc --base16 -w0 "$segment" | grep -obF "$id" | cut -d: -f1); do
			rot "$segment" $((digit / 2 + 32)) && found=yes
		done
	done
	[ $found = yes ]
}

second() { other "$(vm_host)"; }
points() { quiet_on "${1:-host1}" vmtwin backup --list vm1 --json | jq -r '.points[].name'; } # [HOST]
has_points() { # COUNT [HOST]
	local all
	all=$(points "${2:-}")
	[ "$(grep -c . <<<"$all")" = "$1" ] || { echo "the points are: $all"; return 1; }
}

# A backup by hand does not wait for the other host's hashing.
is_hashed() { denies quiet_on "$1" pgrep -f 'vmtwin backup --hash'; } # HOST
both_have_hashed() { wait_for 300 is_hashed host1 && wait_for 300 is_hashed host2; }

# Starts a backup on that host, and returns when it has read a part of the VM. That needs data which the last backup does not have.
backup_begins() { # HOST [copying|hashing]
	rm -f "$world/backup.code"
	: >"$world/backup.out"
	on "$1" bash -c 'setsid bash -c "vmtwin backup vm1 & echo \$! >/run/world/backup.pid; wait \$!; echo \$? >/run/world/backup.code" \
		>/run/world/backup.out 2>&1 </dev/null &'
	wait_for 120 grep -qE "${2:-copying}, [1-9][0-9]?%" "$world/backup.out" || { cat "$world/backup.out"; return 1; }
}
backup_ends() { # CODE TEXT
	wait_for 180 test -s "$world/backup.code"
	cat "$world/backup.out"
	[ "$(cat "$world/backup.code")" = "$1" ] && grep -qE -- "$2" "$world/backup.out"
}
kill_command() { on "$1" kill "-$2" "$(cat "$world/backup.pid")"; }                     # HOST SIGNAL
backup_job() { quiet_on "$1" pgrep -x -P "$(cat "$world/backup.pid")" vmtwin-job; } # HOST
kill_backup() { on "$1" kill "-$2" "$(backup_job "$1")"; }                          # HOST SIGNAL
child_of_backup() { quiet_on "$1" pgrep -x -P "$(backup_job "$1")" "$2"; }          # HOST NAME
kill_child() { on "$1" kill -9 "$(child_of_backup "$1" "$2")"; }                    # HOST NAME
