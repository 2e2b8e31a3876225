# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# The other host lacks something that only the running VM needs: a CD, a bridge, a feature of the processor. Status says so beforehand, and
# the move's agent finds it before a QEMU starts there.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
readonly iso="${vm_dir%/*}/install disc.iso"

qemu_starts() { quiet_on "$to" cat /var/log/libvirt/qemu/vm1.log | grep -c 'starting up libvirt'; }
is_refused() { # WHAT PATTERN
	local before
	before=$(qemu_starts)
	check "$1: explain names it" foretells "$from" "^a move: by a shutdown and a start, because .*$2"
	check "$1: so does status on $to" shows "$to" "no live move: .*$2"
	check "$1: standby --live is refused" says 1 "$2.*nothing was changed" on "$from" vmtwin standby --live
	check "$1: the agent refuses too" keeps_running "$from" says 3 "$2" agent "$from" vm vm1 move
	check "$1: no QEMU was started on $to" test "$(qemu_starts)" = "$before"
}
moves() { # WHAT COMMAND...
	check "$1: explain promises a live move" foretells "$from" '^a move: live'
	need "$1: the guest keeps running" keeps_running "$to" "${@:2}"
	from=$to to=$(other "$to")
}
by_vmtwin() { on "$from" timeout 200 vmtwin move vm1 --live && becomes_green; }
by_standby() { on "$from" timeout 200 pcs node standby "$from" --wait=180 && on "$from" timeout 200 vmtwin unstandby; }
advice() { quiet_on "$from" vmtwin explain vm1 | sed -n 's/^a move: .*`\(.*\)`.*/\1/p'; }

# libvirt asks the program again when it has changed.
take_feature() { on "$1" sed -i 's|^exec $real "$@"|& -global max-x86_64-cpu.popcnt=off -global host-x86_64-cpu.popcnt=off|' "$VT_EMULATOR"; }
get_cpu() { restart_with "/<cpu.*\/>/d; /<cpu/,/<.cpu>/d; s|<clock|$1&|"; } # XML

from=$(vm_host)
to=$(other "$from")

need "a CD's file on $from" on "$from" truncate -s 1M "$iso"
need "the VM gets it" restart_with "s|</devices>|<disk type='file' device='cdrom'><source file='$iso'/><target dev='hdc'/></disk>&|"
is_refused "a CD" "its drive hdc holds .*disc.iso, which is not on $to"
need "the recommended command" on "$from" bash -c "$(advice)"
moves "ejected" by_standby
need "the CD is copied, and put in again" on "$from" bash -c 'truncate -s 1M "$1" && virsh -q change-media vm1 hdc "$1" --insert' - "$iso"
moves "on both hosts" by_vmtwin

need "a bridge on $from alone" on "$from" ip link add brnew type bridge
need "the running VM gets a card there" virsh_on "$from" attach-interface vm1 bridge brnew --model virtio --live
is_refused "a bridge" "brnew, which is not on $to"

[ "$(<"$guest/type")" = kvm ] && own='host-passthrough' || own=maximum
need "$to lacks POPCNT" take_feature "$to"
for mode in $own host-model; do
	need "the VM gets the processor $mode" get_cpu "<cpu mode='$mode'/>"
	is_refused "$mode" "features that $to lacks .popcnt."
done
need "the VM does without it" get_cpu "<cpu mode='$own'><feature policy='disable' name='popcnt'/></cpu>"
moves "without POPCNT" by_vmtwin
check "$(verdict)" nothing_lost
