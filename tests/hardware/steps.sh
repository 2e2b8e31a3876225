# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # expanded on the hosts; bed.sh's
# What is done with the bed: install, setup, protect, drills and moves; then the plug of each host is pulled.

# By the hosts' clocks.
readonly boot_s=300 act_s=300

# A service that has failed, such as corosync-qdevice before there is a quorum device, does not matter here.
has_booted() { [[ $(on "$1" systemctl is-system-running --wait) =~ ^(running|degraded)$ ]]; } # HOST
comes_up() { within $boot_s has_booted "$1" || ! tail "$world/log/$1.console" "$lab_dir/$1.qemu.log"; } # HOST
boot() { power_on "$1" && comes_up "$1"; } # HOST
typed() { on "$@" 2>&1 | tee -a "$world/log/$1.typed"; } # HOST COMMAND...
turns_green() { within $act_s is_green || tell_state; }
writes() { goes_on 5 $((act_s * slowdown)); }
starts() { read_back "$1" $((act_s * slowdown)); } # COUNT

keep_logs() { # HOST
	quiet_on "$1" journalctl -o short-precise >"$world/log/$1.journal"
	quiet_on "$1" tar -c -C /var/log vmtwin pacemaker corosync pcsd libvirt >"$world/log/$1.tar"
}

# ---- what the user types --------------------------------------------------------------------------------------------

install_package() { # HOST
	cat "$(product_deb "$release")"/vmtwin_*.deb | put "$1" vmtwin.deb &&
		typed "$1" env DEBIAN_FRONTEND=noninteractive apt-get -q -y install ./vmtwin.deb
}

# virt-install chooses all but the memory, the disk and the console. virt-v2v adds a vsock.
vm_make() {
	local image=/var/lib/libvirt/images/vm1.qcow2
	"$here/../guest/build-sector" "$lab_dir/vm1.qcow2" 9 && put host1 $image <"$lab_dir/vm1.qcow2" && on host1 virsh net-start default &&
		typed host1 virt-install --name vm1 --osinfo debian11 --memory 32 --vcpus 1 --import --disk $image \
			--serial dev,path=/dev/ttyS1 --vsock cid.auto=yes --noautoconsole && starts 1 && writes
}

# It has no system, so only its firmware runs.
windows_make() { # HOST
	on "$1" bash -c 'virt-install --name win --osinfo win11 --memory 160 --vcpus 1 --import --disk size=0.05 --boot uefi \
		--metadata genid_enable=yes --print-xml >win.xml && virsh define win.xml'
}

setup() { # HOST
	put "$1" bmc-password <<<"$bmc_password" && put "$1" password <<<bed-cluster-secret &&
		typed "$1" vmtwin setup host1 host2 --quorum-device host3 --bmc "host1=$(bmc_address host1)" --bmc "host2=$(bmc_address host2)" \
			--bmc-user admin --bmc-option cipher=3 --bmc-password-file bmc-password --password-file password --no-test-fencing --yes
}

# ---- what is asked of the hosts -------------------------------------------------------------------------------------

is_defined_with() { # HOST DOMAIN TEXT...
	local xml text
	xml=$(on "$1" virsh dumpxml "$2") || return 1
	for text in "type='kvm'" host-passthrough q35 "${@:3}"; do [[ $xml == *"$text"* ]] || { echo "no $text in $xml"; return 1; }; done
}
genid_on() { on "$1" virsh dumpxml win | grep '<genid>'; } # HOST

is_confined() { says 0 '^libvirt-.* \(enforce\)' on "$1" bash -c 'cat "/proc/$(<"/run/libvirt/qemu/$1.pid")/attr/current"' - "${2:-vm1}"; } # HOST [DOMAIN]

# The lab has no AppArmor. QEMU's log proves that the image was not left out.
passes_trial() { # HOST
	typed "$1" vmtwin check vm1 | grep '^ok *trial start' &&
		on "$1" grep -q /var/lib/libvirt/images/vm1/vm1.qcow2 /var/log/libvirt/qemu/vmtwin-trial-vm1.log &&
		[ -n "$(on "$1" journalctl -q -b -o cat --grep 'profile_load.*name=.libvirt-' _TRANSPORT=audit _TRANSPORT=kernel)" ]
}

# virt-install adds a channel for an agent, which a boot sector cannot answer. Its writes show that the confined QEMU has read the disk.
drill_writes() { [ "$(on "$1" virsh domblkstat vmtwin-drill-vm1 vda | awk '$2 == "wr_req" { print $3 }')" -gt 0 ]; } # HOST
is_drilled() { # HOST OPTION...
	local drill seen=0
	says 2 'agent has not answered' typed host1 vmtwin drill vm1 --timeout 15 "${@:2}" &
	drill=$!
	within $act_s drill_writes "$1" && is_confined "$1" vmtwin-drill-vm1 || seen=1
	wait $drill && return $seen
}

# The repository is on that host's own disk, so the other one cannot use it.
backs_up() { # HOST
	put "$1" /etc/vmtwin/backup.conf <<<'borg = /srv/vms' && says 1 'cannot use the repository' typed "$1" vmtwin backup --init &&
		typed "$1" vmtwin backup vm1
}

# The directory shows that the destination's QEMU has listened for the memory itself.
moves_live() { # TO
	local starts
	starts=$(boots)
	turns_green && says 0 "moved live to $1" typed host1 vmtwin move vm1 --live && writes && is_confined "$1" &&
		on "$1" test -d /run/libvirt/vmtwin && [ "$(boots)" = "$starts" ] && turns_green
}

# libvirt has denied this QEMU all writes to the image below the overlay.
deletes_snapshot() { # HOST
	on "$1" grep -r 'deny "/var/lib/libvirt/images/vm1/vm1.qcow2" w' /etc/apparmor.d/libvirt && typed "$1" vmtwin snapshot vm1 --delete && writes &&
		is_confined "$1" && says 0 'vm1/vm1.qcow2' on "$1" virsh domblklist vm1 && restarts_intact "$1"
}
restarts_intact() { # HOST
	local reads
	reads=$(founds)
	on "$1" virsh destroy vm1 && starts $((reads + 1)) && nothing_lost && turns_green
}

qemu_starts_on() { on "$1" grep -c 'starting up' /var/log/libvirt/qemu/vm1.log; } # HOST
refuses_live_move() {
	local before lack="features that host2 lacks \\($newer_feature\\)"
	before=$(qemu_starts_on host2)
	within $act_s says 0 "$lack" on host1 vmtwin explain vm1 && says 1 "$lack" typed host1 vmtwin move vm1 --live &&
		[ "$(qemu_starts_on host2)" = "$before" ] && writes
}

# In this boot. The profiles that were loaded prove that AppArmor's messages arrive in the journal.
nothing_denied() { # HOST
	local said
	said=$(on "$1" journalctl -q -b -o cat --grep 'apparmor=' _TRANSPORT=audit _TRANSPORT=kernel)
	grep -q profile_load <<<"$said" || { echo "AppArmor says nothing in $1's journal"; return 1; }
	# Debian 12's own profile denies this to each VM with a TPM, and swtpm does without.
	! grep DENIED <<<"$said" | grep -v 'name="/etc/ssl/openssl.cnf" .*comm="swtpm"'
}

# log_goes_on ASKED HOST: there are lines that HOST has written since it booted.
log_goes_on() {
	local booted lines
	booted=$(on "$2" uptime --since) && lines=$(on "$1" vmtwin log vm1 -n 500) || return 1
	awk -v host="[$2]" -v booted="${booted/ /T}" '/^[0-9]/ && $1 > booted && $2 == host { found = 1 } END { exit !found }' <<<"$lines" ||
		{ echo "$2 booted at $booted; $1 shows: $(tail <<<"$lines")"; return 1; }
}

# ---- the order of things --------------------------------------------------------------------------------------------

# pull_plug ROLE HOST STARTS: the VM must start so many times because of it.
pull_plug() {
	local what="the $1's plug" dead=$2 survivor reads switched
	survivor=$(other "$dead") reads=$(($(founds) + $3)) switched=$(wc -l <"$world/power.log")
	check "$what: AppArmor has denied nothing on $dead" nothing_denied "$dead"
	stall_begin
	need "$what: the VM writes before" writes
	need "$what: $dead and its BMC lose power" unplug "$dead"
	need "$what: the VM has read its disk" starts $reads
	need "$what: the VM writes again" writes
	stall_end
	note "$what: the VM did not write for $((stall_ms / slowdown / 1000)) s by the hosts' clocks"
	check "$what: AppArmor confines the VM on $survivor" is_confined "$survivor"
	need "$what: its BMC has power again" bmc_on "$dead"
	need "$what: $dead boots again" boot "$dead"
	need "$what: both hosts are green" turns_green
	check "$what: $(verdict)" nothing_lost
	check "$what: the VM was not started needlessly" test "$(boots)" = $reads
	check "$what: no other power was cut" diff <(tail -n +$((switched + 1)) "$world/power.log" | cut -d' ' -f2-) <(printf "%s $dead\n" off on)
	check "$what: vmtwin log shows $dead's lines after the cut" both log_goes_on "$dead"
}

windows() {
	local genid host
	need "Windows 11: virt-install defines it" windows_make host1
	need "Windows 11: vmtwin protect" typed host1 vmtwin protect win
	need "Windows 11: it starts" typed host1 vmtwin start win
	check "Windows 11: it has what Windows asks for" is_defined_with host1 win '<hyperv' "secure='yes'" '<tpm' '<genid>'
	check "Windows 11: a trial start passes" says 0 '^ok *trial start' typed host2 vmtwin check win
	genid=$(genid_on host1)
	for host in host2 host1; do
		check "Windows 11: it moves live to $host" says 0 "moved live to $host" typed host1 vmtwin move win --live
		check "Windows 11: AppArmor confines it there" is_confined $host win
		check "Windows 11: it keeps its genid" test "$(genid_on $host)" = "$genid"
	done
	check "Windows 11: a drill starts it" says 5 'unproven: ' typed host1 vmtwin drill win --timeout 10
}

steps() {
	need "the bed is made" bed_make
	need "host3 runs corosync-qnetd and sshd" host3_start
	need "the BMCs have power" both bmc_on
	need "both hosts run as containers" eval 'both container_start && both comes_up'
	need "the package is installed" both install_package
	need "vmtwin setup" both setup
	need "pcsd, which takes minutes to start, is not needed any more" both on systemctl -q disable pcsd pcsd-ruby
	need "the containers end" both container_stop
	need "both hosts boot their own kernel" both boot
	note "Debian $release, Linux $(on host1 uname -r); the hosts' clocks run $slowdown times slower"
	need "a VM writes on host1" vm_make
	check "it runs on KVM" is_defined_with host1 vm1
	need "vmtwin protect" typed host1 vmtwin protect vm1
	need "the protected VM reads its disk" starts 2
	need "both hosts are green" turns_green
	need "AppArmor confines the VM on host1" is_confined host1
	check "a confined trial start passes on host2" passes_trial host2
	check "a confined drill runs from host2's copy" is_drilled host2
	check "host2 makes a backup" backs_up host2
	check "a confined drill runs from the backup" is_drilled host2 --backup
	check "AppArmor has denied the drills nothing" nothing_denied host2
	on host2 rm /etc/vmtwin/backup.conf
	check "a confined VM moves live" moves_live host2
	need "... and back" moves_live host1
	check "AppArmor has denied the moves nothing" both nothing_denied
	# In this order the takeover reads back what the VM wrote while the secondary was away, too.
	touch "$lab_dir/host2.older"
	pull_plug secondary host2 0
	check "host2's new processor lacks a feature, which is known before any memory is sent" refuses_live_move
	touch "$lab_dir/host1.older"
	check "a confined VM gets a snapshot" typed host1 vmtwin snapshot vm1
	pull_plug primary host1 1
	check "the snapshot is deleted after that takeover" deletes_snapshot host2
	windows # last, because its firmware never rests
	check "AppArmor has denied nothing" both nothing_denied
}
