# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154,SC2317 # sourced after lib/session.sh
# After: readme
# The life of a VM with UEFI and a TPM, by vmtwin's commands alone, each typed on the host where it does not run. Its host loses the power
# after each part.

name=life
# With two emulated processors and QEMU 10, the kernel's first one often keeps its timer's interrupt in service, and then takes no other.
[ "$(cat "$guest/type")" = kvm ] || VT_GUEST_WORDS+=' maxcpus=1'

here() { on host1 vmtwin status "$name" --json | jq -r '.units[0].hosts[] | select(.state == "PRIM").host'; }
typed() { type_line "$(other "$(here)")" "vmtwin $*"; }
hardware_is() { on "$(other "$(here)")" vmtwin status "$name" --json | json_says ".units[0].hardware | $1"; }

# The guest keeps its console, whatever the VM is called.
boots_after() { # WHAT COMMAND...
	local reads
	reads=$(of life founds)
	need "$@"
	need "$1: the guest boots" of life read_back $((reads + 1)) 400
}
survives_a_power_cut() { # PART
	local host
	need "$1: all are green" wait_for 300 all_green
	host=$(here)
	boots_after "$1: $host loses the power" machine_kill "$host"
	need "$1: it is back" wait_for 120 machine_is_up "$host"
	need "$1: all are green again" wait_for 300 all_green
	need "$1: the guest writes" of life goes_on 5 300
	check "$1: $(of life verdict)" of life nothing_lost
	check "$1: it has its TPM" are_equal "$tpm" "$(tpm_certificate "$(here)" "$name")"
}

tpm_install || exit 1
image_put cloud
: >>"$world/console/life.log"
boots_after "it is made" type_line host1 "set -o pipefail; vmtwin new life -- --memory 256 --vcpus 1 --osinfo debian11 --import --disk /var/lib/libvirt/images/cloud.qcow2 \
	$(guest_options life) --boot uefi,firmware.feature0.name=secure-boot,firmware.feature0.enabled=no --tpm default | tee /root/new.out"
check "the advice about its NAT names this VM" are_equal "virsh edit $(on host1 virsh domuuid life)" "$(on host1 grep -o 'virsh edit [-0-9a-f]*' /root/new.out)"
tpm=$(tpm_certificate "$(here)" life)
need "its TPM has a certificate" test -n "$tpm"
need "it is cloned" typed clone life twin-of-life
need "the clone runs" type_line host2 "vmtwin set twin-of-life stop_tries=1 && vmtwin start twin-of-life"
check "... with another TPM" are_different "$tpm" "$(tpm_certificate "$(host_of twin-of-life)" twin-of-life)"
need "... and is deleted" type_line host2 "vmtwin stop twin-of-life --now && vmtwin delete twin-of-life --yes"
survives_a_power_cut birth

need "it gets more" typed set life memory=320M processors=2
check "status says that this waits" hardware_is '[.pending[].what] | contains(["memory", "processors"])'
need "it gets a card" typed edit life -- --add-device --network network=default,model=virtio
need "an image of a CD" host "$(other "$(here)")" "head -c 80M /dev/urandom >/root/tools.iso"
need "it gets that" typed set life cd=/root/tools.iso
need "it gets a disk" typed add-disk life 1G
need "that grows" typed grow-disk life vdb +1G
need "that is removed" typed remove-disk life vdb --yes
boots_after "it is renamed" typed rename life erp
name=erp
check "it has all that now" hardware_is '.pending == [] and .processors == 2 and (.disks | length) == 1 and .drives[0].medium != null'
survives_a_power_cut changes
need "it moves live with its CD" typed move erp --live
need "that is ejected" typed set erp cd=

need "a snapshot" typed snapshot erp first --note "'before the update'"
need "it is stopped" typed stop erp
need "a snapshot while it is off" typed snapshot erp second
need "it moves while it is off" typed move erp
cp "$world/console/life.log" "$lab_dir/at-second"
boots_after "it starts" typed start erp
need "the guest writes" of life goes_on 20 300
need "a third snapshot" typed snapshot erp third
need "the first is deleted" typed snapshot erp first --delete
need "it is stopped again" typed stop erp
check "a revert to the second gives the third up" says 0 third typed revert erp second --yes
cat "$lab_dir/at-second" >"$world/console/life.log" # the guest has acknowledged just that
boots_after "it starts from there" typed start erp
survives_a_power_cut snapshots

boots_after "it is reset" typed restart erp --now
need "it is switched off" typed stop erp --now
boots_after "it starts once more" typed start erp
check "its screen answers on the other host" screen_answers "$(other "$(here)")" erp
survives_a_power_cut "at the machine"

need "it is deleted" typed delete erp --yes
