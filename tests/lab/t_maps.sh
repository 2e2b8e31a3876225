# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# What a resync compares: after an orderly absence what was written meanwhile, after a power cut also what was written lately.

to_compare() { # MiB, as the log of the host with the VM says it of the last resync
	sed -n 's/.*resynchronisation: \([0-9]*\)\.[0-9] MiB are to be compared.*/\1/p' "$lab_dir/hosts/$primary/log/vmtwind.out" | tail -n 1
}
write_extra() { on "$primary" dd if=/dev/urandom of="$vm_dir/extra" bs=1M conv=notrunc,fsync status=none "$@"; } # OPERANDS of dd
is_alone() { [[ "$(state_of "$primary")" == ALONE* ]]; }

primary=$(vm_host) || exit
second=$(other "$primary")
check "a file beside the images" write_extra count=200
check "standby of $second" on "$primary" timeout 60 pcs node standby "$second"
check "$primary is alone" wait_for 60 is_alone
check "one MiB changes" write_extra seek=100 count=1
check "end of standby" on "$primary" timeout 60 pcs node unstandby "$second"
need "PRIM and SECOND green" becomes_green
mib=$(to_compare)
note "after the standby, $mib MiB were compared"
check "only what was written is compared" test "$mib" -ge 1 -a "$mib" -lt 100
check "both copies are the same" says 0 "both copies are the same" on "$primary" timeout 300 vmtwin verify vm1
check "power cut of $second" lab power-cut "$lab_name" "$second"
check "the VM goes on" goes_on 50
need "$second is back as SECOND green" becomes_green
mib=$(to_compare)
note "after the power cut, $mib MiB were compared"
check "only what was written lately is compared" test "$mib" -lt 100
check "power cut of $primary" lab power-cut "$lab_name" "$primary"
need "$primary is back, and both are green" becomes_green
primary=$(vm_host) || exit
mib=$(to_compare)
note "after the power cut of the primary, $mib MiB were compared"
check "only what was written lately is compared" test "$mib" -lt 100
check "both copies are the same" says 0 "both copies are the same" on "$primary" timeout 300 vmtwin verify vm1
check "the file goes" on "$primary" rm "$vm_dir/extra" # others write one of this name, into what is left of the disk
check "$(verdict)" nothing_lost
