# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by the topics about `new` and `clone`, after test.sh
# VMs that virt-install makes, and what their definitions say.

# shellcheck source=SCRIPTDIR/jobs.sh
. "$test_home/lib/jobs.sh"

readonly images=${vm_dir%/*}
readonly uefi=(--boot "uefi,firmware.feature0.name=secure-boot,firmware.feature0.enabled=no" --tpm default)

# new_vm HOST NAME [OPTION...] -- VIRT-INSTALL-OPTION...: a small one, whose serial line goes to $world/NAME.log.
new_vm() {
	job "$1" new "${@:2}" --osinfo linux2020 --virt-type "$(cat "$guest/type")" --vcpus 1 --graphics none --controller usb,model=none \
		--serial "file,path=/run/world/$2.log" --xml ./devices/serial/source/@append=on --xml "./devices/emulator=$VT_EMULATOR" \
		--xml ./devices/serial/source/seclabel/@model=dac --xml ./devices/serial/source/seclabel/@relabel=no
}
has_said() { [ "$(grep -ac "^$2" "$world/$1.log")" = "$3" ]; }                        # VM WORD TIMES
value_of() { on "$1" virsh dumpxml "${@:4}" "$2" | xmllint --xpath "string($3)" -; } # HOST VM XPATH [OPTION]
is_green_unit() { [ "$(job host1 status "$1" | grep -cE ' (PRIM|SECOND) +green')" = 2 ] || ! job host1 status "$1"; }
has_no_trace_of() { says_nothing on_both find "$images" /etc/vmtwin/units -maxdepth 2 -name "*$1*" && has_no_record; } # NAME
# As the package of swtpm leaves it.
allow_tpms() { on_both install -d -o tss -m 750 /var/lib/swtpm-localca; }
