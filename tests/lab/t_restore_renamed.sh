# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM is renamed as the guide says. Its earlier points can still be brought back.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

host=$(vm_host) to=$(second)
head -c 12M /dev/urandom >"$world/a.raw"
use_engine borg
back_up
whole=$point
# A point that claims a TiB makes the repository large, so that a night reads only a share.
use_engine restic
need "data" on "$host" dd if=/run/world/a.raw of="$vm_dir/a.raw" conv=fsync bs=1M status=none
back_up
need "a second repository is large" by_hand "$to" "restic backup --tag good,vmtwin-00000000-large-20200101T010000Z,bytes=$((1 << 40)) /etc/hostname"
need "... and rots" rot "$(largest_file)"
need "... as the check finds" says 1 'damaged.*backup --repair' job "$to" backup --check
need "vm1 is given back" job "$host" unprotect vm1
need "... renamed" virsh_on "$host" domrename vm1 erp
quiet_on "$to" virsh -q undefine vm1 --keep-nvram --keep-tpm
need "... and protected as erp" job "$host" protect erp --directory "${vm_dir%/*}/erp"
need "... and started" job "$host" start erp
need "the old copy is deleted" job "$host" leftovers --delete "$to:$vm_dir" --yes

need "erp has the same data" on "$host" dd if=/run/world/a.raw of="${vm_dir%/*}/erp/a.raw" conv=fsync bs=1M status=none
check "no backup of erp builds on the damaged data" says 1 damaged job "$to" backup erp
need "the first repository" configure "borg = $nas/borg"
point=$whole

uuid=$(virsh_on "$host" domuuid erp)
check "erp lists its old point" says 0 "$point" job "$to" backup --list erp
check "a drill boots it" says 5 'unproven: the backup of' job "$to" drill erp --backup --timeout 5s
need "the VM is stopped" job "$host" stop erp
reads=$(founds)
need "the point is restored" says 0 "is restored from $point" job "$to" restore erp --yes
need "erp starts" job "$host" start erp
need "... and reads back" read_back $((reads + 1))
check "it has what it had flushed before that backup" has_point
check "it has kept its name and its UUID" are_equal "$(virsh_on "$host" domuuid erp)" "$uuid"
check "nothing leads to its old directory" lacks "$vm_dir/" virsh_on "$host" dumpxml erp
