# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# A restore in place that is killed between the old files and the new ones. In the soak also the rest of the guide's commands for a
# pair that has the unit. libvirt on both hosts knows a newer definition and a newer snapshot than the point.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
title_is() { [ "$(definition "$1" | sed -n 's|.*<title>\(.*\)</title>|\1|p')" = "$2" ]; } # HOST TITLE
change() { # NAME
	virsh_on "$(vm_host)" "desc vm1 --config --title $1; snapshot-create-as vm1 $1 --disk-only" &&
		wait_for 60 on "$(vm_host)" test -e "$vm_dir/snapshots/$1.xml" && wait_for 60 is_saved "$(vm_host)"
}
is_restored() { # WHAT TITLE SNAPSHOTS
	local host
	need "$1: the VM reads back" read_back $((reads + 1))
	host=$(vm_host)
	check "$1: libvirt on $host has that definition" title_is "$host" "$2"
	check "$1: and those snapshots" snapshots_are "$host" "$3"
}

# A VM boots without these, so only a comparison shows that a backup lacks one.
add_other_files() { # HOST
	on "$1" bash -ec 'cd "$1" && mkdir -p notes/deep && echo a >notes/deep/a && echo z >notes/.z && touch notes/empty && ln -s deep/a notes/link' - "$vm_dir"
}
other_files() { on "$1" bash -ec 'cd "$1" && find notes -printf "%p %y %l\n" | sort && cat notes/deep/a notes/.z' - "$vm_dir"; } # HOST
names_in_unit() { on "$1" find "$vm_dir" -mindepth 1 -printf 'files/%P\n'; }                                                    # HOST
point_has() { # NAMES
	local saved
	saved=$(by_hand "$to" "borg list --short ::$point") && says_nothing comm -23 <(sort <<<"$1") <(sort <<<"$saved")
}

use_engine borg
host=$(vm_host) to=$(second) old=''
if [ "$VT_SOAK" = yes ]; then
	old=early
	need "the VM gets a title and a snapshot" change early
fi
need "the unit has other files too" add_other_files "$host"
names=$(names_in_unit "$host") || exit
others=$(other_files "$host") || exit
back_up
check "the backup has each file of the unit, and the unit's own file" point_has "$names"$'\n'unit.conf
need "the other files are deleted" on "$host" rm -r "$vm_dir/notes"
need "the VM gets a later title and snapshot" change late
if [ "$VT_SOAK" = yes ]; then
	need "it moves, so that both hosts know these" job "$host" move vm1
	need "green" becomes_green
	host=$(vm_host) to=$(second)
fi
need "it writes on" goes_on 20
check "without a terminal nothing happens" says 1 'add --yes; nothing was changed' job "$to" restore vm1
check "nor for an unknown point" says 1 'nothing was changed' job "$to" restore vm1 19990101T000000Z --yes
interrupt "$host" "rename to $vm_dir/vm1.qcow2" kill vm1 --yes
need "the restore is killed while files are moved in" test -n "$step"
reads=$(founds)
cp "$console" "$world/replaced.log"
check "status says why the VM is off" wait_for 60 status_says_why "$to"
check "... and advises no start" wait_for 20 does_not_show "$to" 'vmtwin start'
check "it is not started" says 1 'restore is half done' job "$to" start vm1
check "nor is it given back to libvirt" says 1 'restore is half done.*nothing was changed' job "$to" unprotect vm1
need "the same command finishes it, on the other host" type_on "$to" "$(block 'Restore in place' 1)"
find_kept
check "it says where the old files are" test -n "$kept"
is_restored restored "$old" "$old"
check "the other files are back" are_equal "$others" "$(other_files "$(vm_host)")"
check "the later writes are gone" has_gone_back
need "the guest has all that it had flushed before the backup" has_point
need "green" becomes_green

if [ "$VT_SOAK" = yes ]; then
	reads=$(founds)
	need "a start on the other host" job "$host" move vm1 --restart
	is_restored "moved" early early
	need "green" becomes_green

	reads=$(founds)
	need "the way back, typed on the secondary" type_on "$(second)" "$(block 'Restore in place' 3 | head -n 1)"
	is_restored "back" late "early late"
	need "the guest has all that it had before the restore" follows "$world/replaced.log"
	check "the old files are deleted" type_on "$(second)" "$(block 'Restore in place' 3 | tail -n 1) --yes"
	need "green" becomes_green

	host=$(vm_host) to=$(second)
	use_engine restic
	need "a thin file of 2 GiB" on "$host" truncate -s 2G "$vm_dir/thin"
	back_up
	need "$to has little room" on "$to" bash -c 'fallocate -l $(($(df -B1 --output=avail /srv | tail -n 1) - (50 << 20))) /srv/full'
	check "the restore is refused" says 1 "no room for the backup on $to.*nothing was changed" job "$host" restore vm1 --yes
	on "$to" rm /srv/full
	need "the VM is stopped" job "$host" stop vm1
	need "a named point is restored" type_on "$to" "$(block 'Restore in place' 2)"
	check "the VM stays off" not vm_runs_on "$host"
	check "the thin file is thin" says 0 '^[0-9]{1,4} 2147483648$' on "$to" stat -c '%b %s' "$store/data/thin"
	check "both hosts have the same" eval 'on "$host" rm "$vm_dir/thin" && stores_equal'
	reads=$(founds)
	need "it is started" job "$host" start vm1
	is_restored restic late "early late"
	need "the guest has all that it had flushed before the backup" has_point

	need "a new VM" type_on "$to" "$(block 'Restore as a new VM' 1)"
	check "it is off" says 0 'shut off' virsh_on "$to" domstate vm1-old
	check "it has its own UUID" are_different "$(virsh_on "$to" domuuid vm1-old)" "$(virsh_on "$host" domuuid vm1)"
	check "its name is not given twice" says 1 'exists already' job "$to" restore vm1 --as vm1-old
	cp "$world/$point.log" "$world/console/vm1-old.log" && echo >>"$world/console/vm1-old.log"
	reads=$(grep -c '^FOUND ' "$world/$point.log")
	need "it gets its own console, and starts" type_on "$to" "export EDITOR='sed -i s/vm1.log/vm1-old.log/'; $(block 'Restore as a new VM' 2)"
	check "it reads back" oracle --wait-found $((reads + 1)) --timeout 180 "$world/console/vm1-old.log"
	check "it has all that was flushed before the backup" oracle "$world/console/vm1-old.log"
	check "it has its snapshots" says 0 'early.*late' eval 'virsh_on "$to" snapshot-list vm1-old --name --topological | xargs'
	check "it has no file of the original open" lacks images/vm1/ on "$to" bash -c 'ls -l /proc/$(cat /run/libvirt/qemu/vm1-old.pid)/fd'
	check "the original writes on" goes_on 20
fi
check "$(verdict)" nothing_lost
