# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# add-disk is interrupted while the image gets its tables. The unfinished image does not stay in the unit.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

strike() { # SCRIPT SIZE: it runs once the image has some tables. $maker is qemu-img.
	on "$host" bash -c 'exec 3< <(exec vmtwin add-disk vm1 "$2" 2>&1)
		until maker=$(pgrep -f "^/usr/bin/qemu-img create") || ((SECONDS > 60)); do sleep 0.05; done
		read -ra words < <(tr "\0" " " </proc/$maker/cmdline)
		until (($(stat -c %b "${words[-2]}") > 8000 || SECONDS > 60)); do sleep 0.05; done 2>/dev/null
		eval "$1"; cat <&3' - "$@"
}
images_in_unit() { quiet_on "$1" find "$store/data" -name 'vm1-vd*' -printf '%f\n' | sort; }
images_in_use() { virsh_on "$host" domblklist vm1 | grep -o 'vm1-vd.*' | sort; }
has_only_images_in_use() { diff <(images_in_use) <(images_in_unit host1) && diff <(images_in_use) <(images_in_unit host2); }
tidy_up() { comm -13 <(images_in_use) <(images_in_unit host1) | while read -r name; do quiet_on "$host" rm "$vm_dir/$name"; done; }

host=$(vm_host)
check "add-disk fails if qemu-img does" says 0 'could not write.*nothing was changed' strike 'kill -KILL $maker' 200G
check "... and leaves no image" has_only_images_in_use
tidy_up

note "$(strike 'kill -KILL $(ps -o ppid= -p $maker) $maker' 200G)"
check "the same command finishes one that was killed" says 0 'new disk vdb' job "$host" add-disk vm1 200G
check "... and leaves no other image" has_only_images_in_use
