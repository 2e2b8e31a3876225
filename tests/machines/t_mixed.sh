# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154,SC2317 # sourced after lib/session.sh
# Release: bookworm+trixie
# A site half-way through an upgrade of Debian: host2 has the newer release. A q35 VM with UEFI and a TPM, made on the older one, moves and
# fails over in both directions. It needs a run of its own.

if [ "$(release_of host1)" = "$(release_of host2)" ]; then
	skip "both hosts have $VT_RELEASE: this needs --release bookworm+trixie"
	exit 0
fi

host_install() { type_line "$1" "$(readme_steps | own_words "$1" | sed -n 's/^1 both //p') $(mixed_packages "$(release_of "$1")")"; }

# As an upgrade finds it: made by the older pcs, and led by the older Pacemaker. pcs founds no cluster of such hosts, but adds one.
cluster_make() {
	local host
	for host in host1 host2; do host "$host" "echo hacluster:$password | chpasswd && pcs cluster destroy" || return 1; done
	host host1 "pcs host auth host1 host2 -u hacluster -p $password &&
		pcs cluster setup mixed host1 addr=$network.1 totem token=5000 --enable --start" &&
		wait_for 120 says 0 "Current DC: host1" on host1 crm_mon -1 &&
		host host1 "pcs cluster node add host2 addr=$network.2 --enable --start --wait=120"
}

# The kernel unpacks one archive after the other.
counting_initrd() {
	local more=$lab_dir/counting
	mkdir -p "$more" && cp "$repo/tests/guest/count-boots" "$more/" && find "$guest/cache/kernel" -name efivarfs.ko -exec cp {} "$more/" \; &&
		{ cat "$guest/initrd" && (cd "$more" && find . -type f | cpio -o -H newc --quiet); } >"$world/guest/initrd"
}
has_its_states() { # [BOOTS-THAT-ARE-UNDONE]
	local counted wanted=$(($(boots) - ${1:-0}))
	counted=$(grep -a '^COUNTED' "$console" | tail -n 1 | tr -d '\r')
	[ "$counted" = "COUNTED uefi $wanted tpm $wanted" ] || { echo "after $(boots) boots: $counted"; return 1; }
}
has_its_past() { says 0 '^on-the-newer$' on "$(vm_host)" virsh -q snapshot-list vm1 --name; }

moves() { # TO [REMARK]
	scenario "live move to $(release_of "$1")${2:+, $2}"
	need "$scenario: the command" type_line "$primary" "vmtwin move vm1"
	settled
	check "$scenario: its guest has noticed nothing" live_move
}

# The guide's lines for snapshots. The snapshot is made on the VM's host, and the rest is done on the other one.
guide_line() { lines_of docs/guide/VMS.md "$1"; } # SECTION
reverts_on() { # HOST
	local reads
	cp "$console" "$world/snapshot.log"
	need "a snapshot on $(release_of "$(vm_host)")" type_line host1 "$(guide_line make_a_snapshot)"
	moves "$1" "with a snapshot"
	scenario "revert on $(release_of "$1")"
	reads=$(founds)
	need "$scenario: the guest boots once more" eval 'type_line host1 "vmtwin restart vm1" && read_back $((reads + 1)) 300'
	need "$scenario: the command" type_line host1 "$(guide_line go_back_to_a_snapshot) --yes"
	need "$scenario: the VM reads its disk" read_back $((reads + 2)) 300
	check "$scenario: that has gone back" not nothing_lost
	check "$scenario: so have UEFI variables and TPM, by one boot" has_its_states 1
	need "$scenario: the disk is that of the snapshot" follows "$world/snapshot.log"
	check "$scenario: the snapshot is deleted" type_line host1 "$(guide_line delete_a_snapshot)"
	settled
}

fails_over() { # FROM
	local reads
	scenario "failover from $(release_of "$1")"
	reads=$(founds)
	need "$scenario: the plug is pulled" plug_pull "$1"
	need "$scenario: the VM starts, and reads its disk" read_back $((reads + 1)) "$settle_limit_s"
	check "$scenario: UEFI variables and TPM are kept" has_its_states
	check "$scenario: so is the snapshot" wait_for 60 has_its_past
	need "$scenario: power returns" plug_in "$1"
}

host_install host2 >"$lab_dir/host2.install" 2>&1 &
newer=$!
need "the third machine has ssh and corosync-qnetd" third_install
need "host1: README's step 1" host_install host1
wait "$newer" || { fail "host2: README's step 1" "$(tail "$lab_dir/host2.install")"; exit 1; }

need "libvirt is ready for the test guest" libvirt_prepare
touch "$world/older-qemu" # tests/guest/emulator
need "the guest counts its boots" counting_initrd
VT_GUEST_WORDS="$VT_GUEST_WORDS rdinit=/count-boots"
need "a VM with UEFI and a TPM runs on host1" \
	vm_make vm1 --memory 256 --machine q35 --boot uefi,firmware.feature0.name=secure-boot,firmware.feature0.enabled=no --tpm default
need "it has both" has_its_states
need "the hosts have a cluster" cluster_make
while read -r -u 4 step where command; do
	[ "$step" = 1 ] || type_step "$step" "$where" "$command" || exit 1
done 4< <(readme_steps | own_words)
need "the VM that the cluster started reads its disk" read_back 2 300
need "PRIM and SECOND green" becomes_green 300

moves host2
moves host1
reverts_on host2
reverts_on host1

# From now on its definition is what the newer libvirt has made of it.
moves host2
scenario "restart on $(release_of host2)"
reads=$(founds)
check "$scenario: the command" type_line host2 "vmtwin restart vm1"
need "$scenario: the VM reads its disk" read_back $((reads + 1)) 300
settled
check "$scenario: UEFI variables and TPM are kept" has_its_states
need "a snapshot there" on host2 virsh snapshot-create-as vm1 on-the-newer --disk-only --atomic
moves host1 "started on $(release_of host2)"
check "$scenario: libvirt there knows the snapshot" wait_for 60 has_its_past

moves host2 again
fails_over host2
settled

# The last one, because the newer Pacemaker leads the cluster from now on.
fails_over host1
check "$scenario: the older Pacemaker cannot rejoin" wait_for 300 is_refused host1
check "$scenario: status shows one copy" says 0 'host2 +ALONE +green' host host2 "vmtwin status; :"
check "$scenario: the VM writes" goes_on 10 120
check "$scenario: $(verdict)" nothing_lost
