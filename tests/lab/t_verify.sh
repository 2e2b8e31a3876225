# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Both copies are compared while the VM writes; one byte of the secondary's changes behind vmtwin's back; its worker dies meanwhile.
# The secondary loses an image and gets a file of its own. Then a byte of the primary's changes.

flip() { # HOST: one byte of the file beside the images
	on "$1" bash -c 'old=$(od -An -tu1 -j 1234567 -N 1 "$1") &&
		printf "%b" "\\x$(printf %02x $((old ^ 1)))" | dd of="$1" bs=1 seek=1234567 conv=notrunc,fsync status=none' - "$store/data/extra"
}
byte_on() { quiet_on "$1" od -An -tu1 -j 1234567 -N 1 "$store/data/extra"; } # HOST
# A comparison can be over within half a second, so the shell that kills is already on the host when it begins.
kill_worker_when_comparing() {
	local log=$lab_dir/hosts/$primary/log/vmtwind.out
	timeout 120 tail -c +$(($(stat -c %s "$log") + 1)) -f "$log" |
		on "$second" bash -c 'touch /run/world/armed && grep -q "comparing with the copy" && kill -9 "$1"' - "$(worker_pid "$second")"
}

primary=$(vm_host) || exit
second=$(other "$primary")
verify=(on "$primary" timeout 300 vmtwin verify vm1)

check "the copies are the same" says 0 "both copies are the same on $primary and $second" "${verify[@]}"
check "typed on the other host, it comes here" says 0 "both copies are the same on $primary and $second" on "$second" timeout 300 vmtwin verify vm1
check "... also for programs" says 0 '"complete": *true' on "$second" timeout 300 vmtwin verify vm1 --json
check "a file beside the images" on "$primary" dd if=/dev/urandom of="$vm_dir/extra" bs=1M count=200 conv=fsync status=none
check "one byte changes on $second" flip "$second"
check "it is found and repaired" says 2 "extra, offset 1234567, length 1: the content differs; repaired" "${verify[@]}"
check "the copies are the same again" says 0 "both copies are the same" "${verify[@]}"
check "the replaced byte is kept" says 0 "offset 1234567, length 1 of extra, as $second had them" "${verify[@]}" --list
kill_worker_when_comparing &
need "a kill waits for the next comparison" wait_for 30 test -e "$world/armed"
"${verify[@]}" >"$world/verify" 2>&1
rc=$?
check "if $second's worker dies, the command says so" says 0 "^1 .*not all was compared" echo "$rc $(tail -n 1 "$world/verify")"
check "the VM has not noticed" vm_runs_on "$primary"
check "PRIM and SECOND green" becomes_green || exit

# The resync is slow enough to be seen.
sum_on() { quiet_on "$1" sha256sum "$store/data/extra"; } # HOST
need "a slow resync" on "$primary" sed -i '$a resync_max_mbps = 1' /etc/vmtwin/units/vm1.conf
need "$second loses an image, and gets a file" on "$second" sh -c "rm $store/data/extra && echo mine >$store/data/stray"
check "verify finds it" says 2 "extra: missing on $second" "${verify[@]}"
check "$second may not take over" says 0 "data be used: no" on "$second" sh -c "vmtwin explain vm1; true"
check "and is not green" not state_is "$second" "SECOND green"
check "its file is kept" says 0 "all of stray, as this host had it" on "$second" vmtwin verify vm1 --list
check "with its content" says 0 mine on "$second" sh -c "cat $store/replaced/*/1"
need "no limit any more" on "$primary" sed -i /^resync_max_mbps/d /etc/vmtwin/units/vm1.conf
check "green by itself" becomes_green || exit
right=$(sum_on "$primary")
check "$second has the image again" test "$(sum_on "$second")" = "${right:-none}"
check "nothing differs" says 0 "both copies are the same" "${verify[@]}"
check "the VM has not noticed that" vm_runs_on "$primary"

right=$(byte_on "$second")
check "one byte changes on $primary" flip "$primary"
check "the VM is moved to the good copy" on "$primary" timeout 120 vmtwin move vm1
check "PRIM and SECOND green again" becomes_green || exit
check "it is repaired from there" says 2 "extra, offset 1234567, length 1: the content differs; repaired" on "$second" timeout 300 vmtwin verify vm1 --repair
check "both have the right byte" test "$(byte_on "$primary") $(byte_on "$second")" = "${right:-none} $right"
check "$(verdict)" nothing_lost
