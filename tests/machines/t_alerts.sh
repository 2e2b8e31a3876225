# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: console
# Each alarm by its real cause: it comes once, and its all-clear follows. The topics watch and console have the
# failover of one VM and the fork. The unit vm2 is console's.

readonly patience_s=100 small=/srv/small

begin() { need "$1: all are green before" wait_for 300 all_green; what=$1 began_ms=$(now_ms) primary=$(vm_host) secondary=$(other "$primary"); }
alarms() { alarm "$what" "$began_ms" "$@"; }
ends() {
	all_clear "$what" "$@"
	told_once "$what"
}
# Alarms of different causes end in any order, in one mail or in several.
all_end() { # TEXT...
	local text told=''
	for text; do
		until [[ $told == *"$text"* ]]; do all_clear "$what" && told+=$(<"$lab_dir/mail"); done
	done
	told_once "$what"
}
could_not_send() { on "$1" cat /run/vmtwin-watch/state.json | json_says 'all(.hosts[]; .alerts.failing == 1)'; }

paused() {
	begin paused
	need "vm1 is paused" on "$primary" virsh suspend vm1
	alarms 'VM stands still \(vm1\)' "paused on $primary"
	need "it goes on" on "$primary" virsh resume vm1
	ends 'vm1 runs again'
}

away() {
	begin "vmtwind away"
	need "it is stopped" on "$secondary" systemctl stop vmtwind
	alarms "service away \($secondary\)" 'systemctl restart vmtwind'
	check "the plug-in says so" wait_for 30 says 2 'CRITICAL - vmtwind does not answer' on "$secondary" vmtwin status --nagios
	check "and Prometheus" wait_for 60 prometheus_has "vmtwin_up{host=\"$secondary\"} == 0"
	need "the command of the mail" on "$secondary" systemctl restart vmtwind
	ends "work again on $secondary"
}

not_ready() {
	begin "not ready"
	need "a network is stopped" on "$secondary" virsh net-destroy default
	alarms 'not ready \(vm[12], vm[12]\)' "Run on $secondary: virsh net-start default" 'domain <img src=x onerror=alert\(1\)> "&'
	need "it is started" on "$secondary" virsh net-start default
	ends 'ready to run vm1' 'ready to run vm2'
}

quorum_device() {
	begin "quorum device"
	need "it is stopped" on host3 systemctl stop corosync-qnetd
	alarms 'fencing or witness' 'the quorum device gives no vote'
	need "it is started" on host3 systemctl start corosync-qnetd
	ends 'could go on without the other'
}

# A BMC alone would not survive a pulled plug.
fence_device() {
	begin "fence device"
	need "level 2 cannot run" on host1 mount --bind /bin/false /usr/sbin/fence_vmtwin
	need "on either host" on host2 mount --bind /bin/false /usr/sbin/fence_vmtwin
	alarms 'fencing or witness' 'could not fence host'
	type_step "it can again" both "umount /usr/sbin/fence_vmtwin" || exit 1
	ends 'could go on without the other'
}

restart_daemons() {
	local host
	for host in host1 host2; do on "$host" systemctl restart vmtwind && wait_for 300 all_green || return 1; done
}
witness() {
	need "a witness" ip address add "$network.200/24" dev br0
	type_step witness both "echo 'witness = ping:$network.200' >/etc/vmtwin/vmtwind.conf"
	need "vmtwind takes it" restart_daemons
	begin witness
	need "it goes away" ip address del "$network.200/24" dev br0
	alarms 'fencing or witness' 'its witness is not reached'
	need "it returns" ip address add "$network.200/24" dev br0
	ends 'could go on without the other'
	type_step witness both "rm /etc/vmtwin/vmtwind.conf"
	need "vmtwind forgets it" restart_daemons
}

# Readiness cannot know that QEMU may not read a file. The cluster tries both hosts, so the VM may return on the other one.
down() {
	begin down
	chmod 0 "$world/guest/vmlinuz"
	need "QEMU ends" on "$primary" virsh destroy vm1
	alarms 'VM down \(vm1\)' 'vm1 has not been running since .*start of vm1 failed'
	chmod 644 "$world/guest/vmlinuz"
	need "it is started" type_line host1 "vmtwin start vm1"
	if [ "$(vm_host)" = "$primary" ]; then
		ends 'vm1 runs again'
		return
	fi
	alarms 'failover \(vm1\)' "failed on $primary"
	all_end 'vm1 runs again' 'two up-to-date'
}

differences() {
	local good
	begin differences
	good=$(host_of "$markup")
	need "the other copy is damaged" on "$(other "$good")" bash -c \
		'dd if=/dev/urandom of="$(echo /var/lib/libvirt/images/.vmtwin/vm2/data/*.raw)" bs=4k count=1 seek=300 conv=notrunc,fsync'
	check "verify finds it" says 2 differ on "$good" vmtwin verify vm2
	alarms 'copies differ \(vm2\)' 'found 1 difference '
	ends 'vm2 has two up-to-date copies again'
}

space_and_stall() {
	type_step "a small file system" both "mkdir -p $small && mount -t tmpfs -o size=256M,mode=755 small $small" || exit 1
	need "a VM on it" idle_vm_make vm3 "$small"
	need "it is protected" type_line host1 "vmtwin protect vm3 && vmtwin set vm3 stop_tries=1 stop_interval=1"
	what=space began_ms=$(now_ms)
	need "host2's runs full" host host2 "fallocate -l \$((\$(stat -f -c '%a * %S' $small) - 3000000)) $small/filler"
	alarms 'space runs out \(host2\)' 'file system that has vm3'
	check "the plug-in warns" says 1 'WARNING.*Space runs out on host2' on host1 vmtwin status vm1 --nagios
	need "host2 misses some writes" host host1 "pcs resource ban vm3-mirror-clone host2 && crm_resource --wait && head -c 40M /dev/urandom >$small/vm3/more"
	what=stall began_ms=$(now_ms)
	need "it returns" on host1 pcs resource clear vm3-mirror-clone host2
	alarms 'resync does not advance \(vm3\)' 'no space'
	need "there is space" on host2 rm "$small/filler"
	all_end 'enough space' 'vm3 has two'
	need "vm3 is given back" type_line host1 "vmtwin unprotect vm3"
}

one_copy_without_mail_server() {
	need "both VMs on host1" type_line host1 "vmtwin move vm1 host1 && vmtwin move vm2 host1"
	begin "one copy"
	need "the mail server is down" mail_server stop
	need "the cluster is stopped on host2" on host2 pcs cluster stop
	need "the alarm waits" wait_for 300 eval 'on host1 journalctl -u vmtwin-watch --since @$((began_ms / 1000)) | grep "cannot send to ops@"'
	need "the mail server is back" mail_server start
	alarms 'one copy only \(vm[12], vm[12]\)'
	need "the cluster is started" on host2 pcs cluster start
	ends 'vm1 has two' 'vm2 has two'
}

# Whoever has sent an alarm dies, with one VM of two. The other host does not repeat it, and ends it.
sender_dies() {
	local sender
	begin "the sender dies"
	need "a network is stopped" on host2 virsh net-destroy default
	alarms 'not ready'
	sender=$(sed 's/.*Sent by \(host.\).*/\1/' "$lab_dir/mail")
	need "the network is started" on host2 virsh net-start default
	began_ms=$(now_ms)
	need "$sender dies" machine_kill "$sender"
	[ "$sender" != host1 ] || alarms 'failover \(vm[12], vm[12]\)'
	if [ "$sender" = host1 ]; then all_end 'ready to run' 'two up-to-date'; else ends; fi
	check "the first alarm has its all-clear" grep -l 'ends the alarm "not ready"' <(mails | tail -n 2 | xargs cat | tr '\n' ' ')
}

# The alarm is on both disks, and then both hosts die.
across_a_reboot() {
	local host
	begin "across a reboot"
	need "the mail server is down" mail_server stop
	need "vm2 is paused" on "$(host_of "$markup")" virsh suspend "$markup"
	need "both have tried to send" wait_for 300 could_not_send host1
	need "both die" eval 'machine_kill host1 && machine_kill host2'
	need "the mail server is back" mail_server start
	for host in host1 host2; do machine_boot "$host" & done
	wait
	alarms 'VM stands still \(vm2\)'
	ends 'vm2 runs again'
}

# One VM fails over, and the other one loses its copy.
dead_host() {
	need "a VM on each host" type_line host1 "vmtwin move vm1 host1 && vmtwin move vm2 host2 && vmtwin set vm1 mode=async"
	begin "a dead host"
	need "it cannot boot again" on host2 pcs property set stonith-action=off
	need "host1 dies" machine_kill host1
	alarms 'failover \(vm1\), one copy only \(vm2\)' 'The last writes of host1 may be missing here \(mode async\): at most [0-9]+ MiB' \
		'Until host1 is back there is one copy'
	outlast $((patience_s * 1200))
	check "nothing more is told of it" no_mail
	need "host1 boots" machine_boot host1
	ends 'vm1 has two' 'vm2 has two'
	need "as before" type_line host1 "vmtwin set vm1 mode=sync && pcs property set stonith-action="
}

type_step "less patience" both "sed -i /^patience_s/d /etc/vmtwin/alert.conf; echo 'patience_s = $patience_s' >>/etc/vmtwin/alert.conf" || exit 1
for part in ${VT_PARTS:-paused away not_ready quorum_device fence_device witness down differences space_and_stall one_copy_without_mail_server \
	sender_dies across_a_reboot dead_host}; do
	"$part"
done
check "the webhook got as many alarms" diff <(subjects_by_mail | grep -c ALARM) <(subjects_by_hook | grep -c ALARM)
[ -z "${VT_PARTS:-}" ] || exit 0
# The topics that follow know vm1 alone.
need "vm2 is given back" type_line host1 "vmtwin unprotect vm2"
type_step "as before" both "virsh undefine '$markup'; virsh undefine vm3; rm -rf /var/lib/libvirt/images/{,.vmtwin/}vm2*; sed -i /^patience_s/d /etc/vmtwin/alert.conf"
