# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# What the engines of one Debian have saved, those of the other one list, drill, restore and continue.
# VT_PARTS: some of borg and restic.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

# As new machines would, the hosts have no cache.
change_to() { # RELEASE
	what="$engine of $1"
	use_engines_of "$1"
	on_both rm -rf /var/cache/vmtwin /root/.config/borg /root/.cache
}
comes_back() { # WHICH POINT
	local reads point=$2
	check "$what: $1 is listed" grep -x "$point" <(points)
	check "$what: ... drilled" says 0 booted job host1 drill vm1 --point "$point"
	reads=$(founds)
	need "$what: ... and restored" job host1 restore vm1 "$point" --yes
	need "$what: the VM reads back" read_back $((reads + 1))
	need "$what: it has all that it had flushed" has_point
	on "$(vm_host)" rm -r "$vm_dir/unused"
	need "$what: green" becomes_green
}

need "its guest has an agent" gets_agent_and_screen
for engine in ${VT_PARTS:-borg $(short_or_long "" restic)}; do
	change_to bookworm
	repository=$nas/vms
	need "$what: a repository" make_repository "$engine"
	back_up
	comes_back "its point" "$point"

	change_to trixie
	comes_back "bookworm's point" "$point"
	back_up

	change_to bookworm
	comes_back "trixie's point" "$point"
	back_up
	check "$what: the repository is whole" says 0 'is sound' job host1 backup --check
	backups_end

	change_to trixie
	need "$what: a new repository" make_repository "$engine"
	back_up
	change_to bookworm
	comes_back "the point in trixie's repository" "$point"
	back_up
	backups_end
done
