# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# What a drill can boot: a VM with a TPM and a snapshot; its backups; a directory; the sides of a fork.

# shellcheck source=SCRIPTDIR/lib/drill.sh
. "$test_home/lib/drill.sh"
# shellcheck source=SCRIPTDIR/lib/backup.sh
. "$test_home/lib/backup.sh"
readonly firmware=/usr/share/OVMF/OVMF_CODE_4M.fd given=/root/a,copy:1

qemu_files() { on "$to" bash -c 'readlink "/proc/$(<"/run/libvirt/qemu/$1.pid")"/fd/*' - $copy; }
copy_tpm() { echo "/var/lib/libvirt/swtpm/$(virsh_on "$to" domuuid $copy | xargs)"; }
given_as_it_is() { on "$to" find $given -type f -printf '%p %u %m %T@ ' -exec sha256sum {} \; ; }

from=$(vm_host)
to=$(other "$from")
cp "$guest/initrd-watched" "$world/guest/"

# ---- a TPM and a snapshot
need "a TPM with a mark" on "$from" bash -c 'install -d -o tss -m 750 /var/lib/swtpm-localca && mkdir -p -m 711 "$1" && install -d -o tss -m 700 "$1/tpm2" &&
	swtpm_setup --tpm2 --tpm-state "$1/tpm2" --vmid sealed-by-vm1 --createek --create-ek-cert --lock-nvram --runas tss' \
	- "/var/lib/libvirt/swtpm/$(virsh_on "$from" domuuid vm1 | xargs)"
need "the VM gets it, and an agent" define_anew "s|/initrd<|/initrd-watched<|
	s|</devices>|<tpm model='tpm-tis'><backend type='emulator' version='2.0'/></tpm>$agent_channel&|"
reads=$(founds)
need "it is restarted" restart
need "... and reads its disk" read_back $((reads + 1)) 300
need "a snapshot, whose image names the live one below it" virsh_on "$from" snapshot-create-as vm1 one --disk-only
need "... is in the definition" wait_for 40 has_definition
keep "$to" vm1
need "its drill boots" kept_says 'booted: '
check "... with no file of the unit open" lacks "$vm_dir/|$store/" with_line '^/' qemu_files
tpm=$(copy_tpm)
check "... and with the VM's TPM" on "$to" grep -qa sealed-by-vm1 "$tpm/tpm2/tpm2-00.permall"
on "$to" install -m 600 /dev/stdin /var/lib/libvirt/images/update.iso < <(head -c 1M /dev/zero)
check "it can be given a disk" on "$to" bash -c "$(grep -o 'virsh attach-disk[^`]*' "$repo/docs/guide/BACKUP.md")"
check "its guest is switched off" virsh_on "$to" destroy $copy
check "... which ends it" kept_says 'has ended: its guest is off'
check "... and the copy of the TPM is gone" wait_for 30 denies on "$to" test -e "$tpm"
check "all units are drilled" says 0 'vm1: booted' shown "$from" 'vmtwin drill --all'
check "the timer's command leaves it to the secondary" says 0 "left to $to" on "$from" \
	bash -c "$(sed -n 's/^ExecStart=//p' "$repo/packaging/vmtwin-drill.service")"

# ---- backups
need "a share" nas_begins
for engine in borg restic; do
	need "$engine: a repository" eval 'configure "$engine = $repository-$engine" && on "$to" vmtwin backup --init && copy_settings "$to"'
	check "$engine: without a point it is refused" says 1 'nothing was changed' drill "$to" vm1 --backup
	need "$engine: a backup" on "$to" timeout 400 vmtwin backup vm1
	check "$engine: it boots" says 0 'booted: the backup of' shown "$from" 'vmtwin drill vm1 --backup'
	check "$engine: nothing is left" is_tidy "$to"
done
check "a point by its name fails in too short a time" says 2 'failed: the backup of' drill "$to" vm1 --point "$(points)" --timeout 1
check "... which is not recorded" is_recorded booted
backups_end

# ---- a directory
need "a copy that only root can read" on "$to" bash -c 'vmtwin view vm1 -- cp -a . "$1" && chown -R root "$1" && chmod -R go= "$1"' - $given
before=$(given_as_it_is)
check "it boots" says 0 "booted: $given" drill "$to" vm1 --from $given
check "... and stays as it was" diff <(echo "$before") - <<<"$(given_as_it_is)"
on "$to" bash -c 'cp "$2" "$1" && printf marked-by-vm1 | dd of="$1" conv=notrunc status=none' - $given/vars.fd "${firmware/CODE/VARS}"
on "$to" sed -i "s|</os>|<loader readonly='yes' type='pflash'>$firmware</loader><nvram>$vm_dir/vars.fd</nvram>&|" $given/vm1.xml
keep "$to" vm1 --from $given
check "with UEFI, it gets a copy of the variables" eval 'kept_says "is booting" && on "$to" grep -qa marked-by-vm1 $drills/vm1/nvram.fd'
check "... it is ended" drill "$to" vm1 --end
on "$to" rm -r $given/tpm $given/spare/tpm2-00.permall
check "without its TPM it fails" says 2 'TPM or NVRAM is gone' drill "$to" vm1 --from $given
check "the live files are refused" says 1 'may change' drill "$to" vm1 --from "$store/data"

# ---- a fork of vm2, which is run by hand. Only host2's side has a boot loader.
mirror2() { local action; for action in "${@:2}"; do agent "$1" mirror vm2 "$action" 30000 || return 1; done; }
explains2() { quiet_on "$1" vmtwin explain vm2 | grep -q "$2"; }
make_fork() {
	local host
	make_boot_disk "$world/guest/boot2.raw" vmtwin.idle=1 && on host1 mkdir /srv/vm2 && on host1 truncate -s 1M /srv/vm2/disk.raw &&
		"$test_home/../guest/mkxml" vm2 "$(<"$guest/type")" /srv/vm2/disk.raw /dev/null |
		sed "/<kernel>\|<initrd>\|<cmdline>/d; s/'qcow2'/'raw'/; s|</devices>|$agent_channel&|" | on host1 tee /srv/vm2/vm2.xml || return 1
	for host in host1 host2; do
		on $host vmtwin create vm2 --directory /srv/vm2 --hosts host1,host2 --good-host host1 --port 7791 && mirror2 $host start || return 1
	done
	wait_for 60 explains2 host2 'connection: INSYNC' && mirror2 host2 stop && mirror2 host1 stop && mirror2 host2 start &&
		on host2 vmtwin force-primary vm2 --yes && mirror2 host2 promote && on host2 cp /run/world/guest/boot2.raw /srv/vm2/disk.raw &&
		mirror2 host2 demote stop && mirror2 host1 start promote && on host1 touch /srv/vm2/new && mirror2 host2 start &&
		wait_for 30 explains2 host2 'both hosts wrote without the other'
}
check "without a fork there is no side" says 1 'no side of a fork' drill "$from" vm1 --side "$to"
need "a fork" make_fork
check "the side that waits boots" says 0 "booted: host2's side" drill host1 vm2 --side host2
check "the side in use is refused" says 1 'no side of a fork' drill host1 vm2 --side host1
need "host2's side is discarded" on host2 vmtwin discard-fork vm2 --yes
branch=$(quiet_on host2 bash -c 'cd /srv/.vmtwin && echo vm2.fork-*')
check "its branch boots" says 0 "booted: the branch $branch" drill host1 vm2 --branch "$branch"
check "another name is refused" says 1 'neither host keeps' drill host1 vm2 --branch vm2.fork-20200101-000000
check "$(verdict)" nothing_lost
