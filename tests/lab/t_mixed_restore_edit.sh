# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# The previous release restores a backup that was made while the VM was off. The unit then goes to this release, where the VM is changed with
# virsh. The unit saves that.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"
unit_leaves() { job "$1" standby "$1" && job "$1" unstandby "$1"; } # HOST

need_previous_release
new=$(vm_host)
old=$(other "$new")
need "$old gets the previous release" eval 'gets_release "$old" "$previous" && becomes_green'
use_engine borg
need "the VM is stopped" job "$new" stop vm1
need "a backup" job "$old" backup vm1
need "the unit goes to $old" unit_leaves "$new"
need "the backup is restored there" job "$old" restore vm1 --yes
need "the unit returns" unit_leaves "$old"
let_run 10 # the edit comes long after that
need "the VM's memory is changed" virsh_on "$new" setmaxmem vm1 48M --config
check "the unit gets the change" wait_for 30 on "$new" grep -q '<memory .*>49152<' "$vm_dir/vm1.xml"
