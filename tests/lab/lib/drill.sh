# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by tests after lib/test.sh
# Drills of vm1. Only its saved definition is changed, so the VM itself goes on. $from has the VM, and $to is the secondary.

# shellcheck source=SCRIPTDIR/ready.sh
. "$test_home/lib/ready.sh"
readonly copy=vmtwin-drill-vm1 drills=/var/lib/libvirt/images/.vmtwin-drills kept_log=$lab_dir/kept.log
readonly agent_channel="<channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>"

drill() { on "$1" timeout 400 vmtwin drill "${@:2}" </dev/null; } # HOST WORDS...
# A command that docs/guide/BACKUP.md shows.
shown() { grep -qE "^    $2( +#.*)?$" "$repo/docs/guide/BACKUP.md" && on "$1" timeout 400 bash -c "$2" </dev/null; } # HOST LINE
is_recorded() { [ "$(quiet_on "$to" cat /var/lib/vmtwin/outcomes/vm1.drill | jq -r .result)" = "$1" ]; } # RESULT
ask_agent() { virsh_on "$to" qemu-agent-command $copy "$1"; }

# keep HOST WORDS...: a drill with --keep, in the background.
keep() {
	: >"$kept_log"
	{ drill "$@" --keep; echo "exit $?"; } >>"$kept_log" 2>&1 </dev/null &
}
kept_says() { wait_for "${2:-200}" grep -qE -- "$1|^exit" "$kept_log"; grep -qE -- "$1" "$kept_log" || ! cat "$kept_log"; } # PATTERN [SECONDS]

has_no_drill() { # HOST
	says_nothing quiet_on "$1" bash -c 'shopt -s nullglob; pgrep -af "guest=vmtwin-dril[l]-|swtpm.*vmtwin-dril[l]-"; grep vmtwin-drill /proc/mounts; printf %s "$1"/*' - $drills
}
is_tidy() { wait_for 30 has_no_drill "$1" >/dev/null || has_no_drill "$1"; } # HOST

has_definition() { are_equal "$(definition "$from" | sed '/^$/d')" "$(quiet_on "$to" sed -e '/^<!-- Saved by vmtwin/,$d' -e '/^$/d' "$store/data/vm1.xml")"; }
define_anew() { redefine "$from" "$1" && wait_for 40 has_definition; } # SED
define_as() { on "$from" virsh -q define /dev/stdin <<<"$1" && wait_for 40 has_definition; } # XML

# A disk from which syslinux boots the guest that has an agent.
make_boot_disk() { # FILE WORDS
	mkfs.vfat -C "$1" 49152 >/dev/null && syslinux --install "$1" && mcopy -i "$1" "$guest/vmlinuz" ::linux &&
		mcopy -i "$1" "$guest/initrd-watched" ::initrd &&
		mcopy -i "$1" - ::syslinux.cfg <<<"default linux initrd=initrd $("$test_home/../guest/kernel-words") ${VT_GUEST_WORDS:-} $2"
}
