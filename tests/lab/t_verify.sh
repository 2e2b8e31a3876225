# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Both copies are compared while the VM writes; one byte of the secondary's changes behind vmtwin's back; its worker dies meanwhile.
# Then a byte of the primary's changes.

flip() { # HOST: one byte of the file beside the images
	on "$1" bash -c 'old=$(od -An -tu1 -j 1234567 -N 1 "$1") &&
		printf "%b" "\\x$(printf %02x $((old ^ 1)))" | dd of="$1" bs=1 seek=1234567 conv=notrunc,fsync status=none' - "$store/data/extra"
}
byte_on() { quiet_on "$1" od -An -tu1 -j 1234567 -N 1 "$store/data/extra"; } # HOST

need "vm1 is ready" vm1_ready
primary=$(vm_host) || exit
second=$(other "$primary")
verify=(on "$primary" timeout 300 vmtwin verify vm1)

check "the copies are the same" says 0 "both copies are the same on $primary and $second" "${verify[@]}"
check "the other host sends the operator here" says 5 "run .vmtwin verify vm1. on the host that has it" on "$second" timeout 15 vmtwin verify vm1
check "a file beside the images" on "$primary" dd if=/dev/urandom of="$vm_dir/extra" bs=1M count=200 conv=fsync status=none
check "one byte changes on $second" flip "$second"
check "it is found" says 2 "extra, offset 1234567, length 1: the content differs" "${verify[@]}"
check "and repaired" says 2 "extra, offset 1234567, length 1: the content differs; repaired" "${verify[@]}" --repair
check "the copies are the same again" says 0 "both copies are the same" "${verify[@]}"
check "the replaced byte is kept" says 0 "offset 1234567, length 1 of extra, as $second had them" "${verify[@]}" --list
"${verify[@]}" >"$world/verify" 2>&1 &
pid=$!
sleep 0.5
on "$second" kill -9 "$(worker_pid "$second")"
wait $pid
rc=$?
check "if $second's worker dies, the command says so" says 0 "^1 .*not all was compared" echo "$rc $(tail -n 1 "$world/verify")"
check "the VM has not noticed" vm_runs_on "$primary"
check "PRIM and SECOND green" becomes_green || exit

right=$(byte_on "$second")
check "one byte changes on $primary" flip "$primary"
check "the VM is moved to the good copy" on "$primary" timeout 120 vmtwin move vm1
check "PRIM and SECOND green again" becomes_green || exit
check "it is repaired from there" says 2 "extra, offset 1234567, length 1: the content differs; repaired" on "$second" timeout 300 vmtwin verify vm1 --repair
check "both have the right byte" test "$(byte_on "$primary") $(byte_on "$second")" = "${right:-none} $right"
check "$(verdict)" nothing_lost
