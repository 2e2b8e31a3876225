# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Bytes of the primary's copy change without an error. verify can't tell which copy is right. So afterwards the good bytes are still on
# the healthy host, and if it has replaced them, it names a command that puts them back.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
has_good_bytes() { on "$1" grep -rqa 'the only good bytes' "$store"; } # HOST
put() { on "$1" bash -c 'printf %s "$2" | dd of="$1" bs=1 seek="$3" conv=notrunc,fsync status=none' - "$2" "$3" $sector; } # HOST FILE TEXT

sick_begins
need "an image that is seldom read" put_cold
need "... with a text" put "$primary" "$vm_dir/$cold" 'the only good bytes'
need "the text rots on $primary" put "$primary" "$store/data/$cold" 'XXXXXXXXXXXXXXXXXXX'
said=$(on "$primary" timeout 120 vmtwin verify vm1 2>&1)
check "verify finds it" says 0 "$cold, offset $sector, length 19" echo "$said"
check "$second still has the good bytes somewhere" has_good_bytes "$second"
on "$second" grep -qa 'the only good bytes' "$store/data/$cold" ||
	check "verify says how to take the repair back" says 0 'undo|put .* back|take .* back' echo "$said"
on "$primary" rm "$vm_dir/$cold"
check "PRIM and SECOND green" becomes_green

undo() { on "$1" timeout 60 vmtwin verify vm1 --undo "$name" --yes; } # HOST
need "two images" on "$primary" bash -c "truncate -s 32M $vm_dir/$cold '$vm_dir/new, er'"
for file in $cold 'new, er'; do
	need "$file has the text" put "$primary" "$vm_dir/$file" 'the only good bytes'
	need "... which rots" put "$primary" "$store/data/$file" XXXXXXXXXXXXXXXXXXX
done
name=$(on "$primary" vmtwin verify vm1 | grep -oP -- '--undo \K[0-9-]+')
need "the guest rewrites one block, with the same bytes there" put "$primary" "$vm_dir/new, er" 'XXXXXXXXXXXXXXXXXXX written later'
check "nothing is put back under a running VM" says 1 'vmtwin stop vm1' undo "$primary"
need "the VM moves to the healthy host" on "$primary" timeout 120 vmtwin move vm1
need "it is stopped" on "$primary" timeout 120 vmtwin stop vm1
check "the other host shows the repair before it asks" says 1 "length 19 of $cold" on "$primary" timeout 60 vmtwin verify vm1 --undo "$name"
check "... and has changed nothing" denies on "$second" grep -qa 'the only good bytes' "$store/data/$cold"
check "the repair is taken back from there" says 0 "$cold, offset $sector, length 19: put back" undo "$primary"
check "a second time does no harm" says 0 "new, er, .*written since" undo "$second"
for host in host1 host2; do
	check "$host has the good bytes" on $host grep -qa 'the only good bytes' "$store/data/$cold"
	check "$host has the later write" on $host grep -qa 'XXX written later' "$store/data/new, er"
done
need "the kept bytes rot" on "$second" sh -c "printf x 1<>$store/replaced/$name/2"
check "then they are refused" says 1 "damaged.*nothing was changed" undo "$second"
need "the VM starts" on "$primary" timeout 120 vmtwin start vm1
