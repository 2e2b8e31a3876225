# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# `vmtwin new` with the real virt-install: from a CD, from a kernel, and from a cloud image. Bad input leaves nothing behind.

# shellcheck source=SCRIPTDIR/lib/birth.sh
. "$test_home/lib/birth.sh"

# Its boot sector writes "I" to the serial line, waits for a key, and resets the machine.
make_installer() {
	mkdir "$world/cd" && printf '\xba\xf8\x03\xb0I\xee\xb0\n\xee\x30\xe4\xcd\x16\xb0\xfe\xe6\x64\xf4' >"$world/cd/boot" && truncate -s 2048 "$world/cd/boot" &&
		xorrisofs -quiet -b boot -no-emul-boot -o "$world/install.iso" "$world/cd"
}
refuses() { says "$1" "$2" "${@:3}" && has_no_trace_of bad; } # CODE TEXT COMMAND...
originals() { on host1 bash -c 'sha256sum /srv/in/cloud.qcow2 && stat -c "%U %a %Y" /srv/in/cloud.qcow2'; }
has_never_failed() { lacks "fail-count-$1" on host1 cibadmin --query --scope status; } # UNIT
readonly small=(--memory 32 --network none)

need "an installer's CD" make_installer
need "the user's files" on host1 bash -ec 'mkdir /srv/in && cd /srv/in && cp /run/world/install.iso . && cp /run/world/guest/{vmlinuz,initrd} .
	qemu-img convert -c -O qcow2 /run/world/guest/vm1.qcow2 cloud.qcow2'
before=$(originals)

check "no options" refuses 64 "virt-install's options" job host1 new bad
check "a second name" refuses 64 "name comes before" job host1 new bad -- --name other
check "an option that virt-install lacks" refuses 1 "unrecognized arguments: --colour" new_vm host1 bad -- "${small[@]}" --colour red
check "a bridge that the other host lacks" refuses 1 "on host2: .*br-none" new_vm host1 bad -- --memory 32 --network bridge=br-none --pxe --disk size=1
check "a base that is missing" refuses 1 "nothing was changed" new_vm host1 bad -- "${small[@]}" --import --disk size=1,backing_store=/srv/in/none
need "a large cloud image" on host1 qemu-img create -q -f qcow2 /srv/large.qcow2 2G
check "a disk that is smaller" refuses 1 "at least size=2" new_vm host1 bad -- "${small[@]}" --import --disk size=1,backing_store=/srv/large.qcow2
check "a dry run" refuses 0 "go into $images/bad" new_vm host1 bad --dry-run -- "${small[@]}" --pxe --disk size=1
check "a name that is taken" says 1 "exists already" new_vm host1 vm1 -- "${small[@]}" --pxe --disk size=1

interrupt_job host1 'errand keep-record' kill new told --stay-off -- "${small[@]}" --osinfo generic --virt-type qemu --pxe --disk size=1
need "told: the job is killed when only the other host has its record" eval 'is_unrecorded_on host1 && wait_for 30 on host2 test -e /var/lib/vmtwin/jobs/told.json'
check "told: the command without options finishes it" job host2 new told --stay-off
need "told: it makes way" job host1 delete told --yes

need "from a CD" new_vm host1 cd -- "${small[@]}" --cdrom /srv/in/install.iso --disk /srv/in/cloud.qcow2 --disk "$images/empty.qcow2,size=200" \
	--check disk_size=off --metadata description=password-in-an-option
check "cd: the installer runs" wait_for 60 has_said cd I 1
check "cd: both hosts are green" is_green_unit cd
check "cd: its disks are in the unit" says 0 "vda +$images/cd/cd-vda.qcow2 +vdb +$images/cd/cd-vdb.qcow2" eval 'virsh_on host1 domblklist cd | xargs'
check "cd: no log has its options" lacks password-in-an-option on host1 cat /var/log/vmtwin/cd.log /var/log/vmtwin/JOBS.log
need "cd: it is to stay off after a shutdown" job host1 set cd on_guest_shutdown=stay_off
need "cd: the installer reboots" virsh_on host1 send-key cd KEY_ENTER
check "cd: it boots from its disk" wait_for 90 has_said cd BOOT 1
check "cd: ... without the CD" lacks install.iso on host1 virsh dumpxml cd
check "cd: ... and that is no failure" has_never_failed cd
check "cd: it moves" job host2 move cd

cp "$guest/vm1.qcow2" "$world/linux.qcow2"
need "from a kernel" new_vm host1 tree -- --memory 192 --network none --location /srv/in,kernel=vmlinuz,initrd=initrd --disk /run/world/linux.qcow2 \
	--extra-args "$("$test_home/../guest/kernel-words") vmtwin.rate=5"
need "tree: Linux runs" oracle --wait-acks 5 --timeout 120 "$world/tree.log"
check "tree: ... from the unit" says 0 "^$images/tree/vmtwin-install/" value_of host1 tree //kernel
check "tree: it moves live meanwhile" says 0 "moved live" job host1 move tree --live
need "tree: the installer ends" virsh_on host2 shutdown tree
check "tree: it runs without that kernel" wait_for 90 says 0 '^1$' value_of host2 tree 'count(/domain[@id][not(os/kernel)])'
check "tree: the installer's files are gone" on host2 test ! -e "$images/tree/vmtwin-install"
check "tree: that is no failure" has_never_failed tree
need "cd and tree make way" on host1 bash -c 'vmtwin set tree stop_tries=1 stop_interval=1 && vmtwin stop tree && vmtwin stop cd'

need "from a cloud image" says 0 "first login is in $images/cloud/first-password" \
	new_vm host1 cloud --stay-off -- "${small[@]}" --disk size=2,backing_store=/srv/in/cloud.qcow2 --cloud-init
check "cloud: it was not booted" test ! -s "$world/cloud.log"
check "cloud: its image stands alone, and has the new size" says 0 '^\[2147483648,null\]$' \
	eval 'on host1 qemu-img info --output=json "$images/cloud/cloud-vda.qcow2" | jq -c "[.\"virtual-size\", .\"backing-filename\"]"'
check "no image is left in the pool" says_nothing on host1 find "$images" -maxdepth 1 -type f
check "the user's image is unchanged" are_equal "$before" "$(originals)"
need "an installer that waits for its start" new_vm host1 late --stay-off -- "${small[@]}" --cdrom /srv/in/install.iso --disk /srv/in/cloud.qcow2
need "late: it is booted past the cluster" eval 'virsh_on host1 start late && wait_for 60 has_said late BOOT 1'
need "late: it is taken over, and restarted" eval 'job host1 start late && job host1 restart late'
check "late: the installer does not meet that guest's data" eval 'wait_for 60 has_said late BOOT 2 && has_said late I 0'
need "late: it makes way" job host1 stop late
need "another one, which goes to the host without its CD" eval 'new_vm host1 away --stay-off -- "${small[@]}" --cdrom /srv/in/install.iso --disk size=1 &&
	job host1 move away'
check "away: status shows that move as over" lacks 'under way|not finished' eval 'job host1 status away || true'
check "away: its installer boots where the CD is" eval 'job host1 start away; wait_for 90 has_said away I 1 && domain_runs_on host1 away'
check "away: status says how the other host gets the CD" wait_for 60 says 1 'vmtwin set away cd=/srv/in/install.iso' job host1 status away
check "away: that works while the installer runs too" job host1 set away cd=/srv/in/install.iso
check "away: ... and then both are green" eval 'on host2 pcs resource cleanup away && wait_for 60 is_green_unit away'
need "away: it makes way" eval 'job host1 stop away --now && job host1 delete away --yes'
need "host1 loses its power" lab power-cut "$lab_name" host1
need "cloud: host2 has the unit" wait_for 200 says 0 . on host2 findmnt "$images/cloud"
need "cloud: it starts there" job host2 start cloud
check "cloud: ... from the image" wait_for 60 has_said cloud BOOT 1
check "cloud: ... with its seed, which has that password" on host2 bash -c 'grep -qa "root:$(<"$1")$" "$2"' - "$images/cloud/first-password" \
	"$(value_of host2 cloud '//disk[@device="cdrom"]/source/@file')"
check "cloud: a reboot keeps the seed" are_equal restart "$(value_of host2 cloud //on_reboot)"
need "cloud: it is restarted" job host2 restart cloud
check "cloud: the seed is gone" eval 'lacks cloudinit on host2 virsh dumpxml cloud && on host2 test ! -e "$images/cloud/vmtwin-install"'
