# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# The disk of a running VM gets another bus for its next start, and so another name. The VM comes back with it, so there is nothing to repair.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

host=$(vm_host) reads=$(founds)
need "vda becomes hda" redefine "$host" "/<disk /,/<\/disk>/ { s/dev='vda' bus='virtio'/dev='hda' bus='ide'/; $to_default_io; /<address /d }"
need "the unit has saved that" wait_for 30 is_saved "$host"
need "the hosts have judged" judged "$host"
check "status does not call the disk lost" does_not_show "$host" 'come back without it'
check "the pair is green" becomes_green
quiet_on "$host" vmtwin import-disk vm1 vda
check "import-disk does not name the image twice" says 0 '^1$' grep -c "source file='$vm_dir/vm1.qcow2'" <<<"$(definition "$host")"
need "$host loses power" lab power-cut "$lab_name" "$host"
need "the guest reads back on the other host" read_back $((reads + 1))
check "$(verdict)" nothing_lost
