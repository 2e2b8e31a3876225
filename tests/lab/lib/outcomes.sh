# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/test.sh
# A pair that can make backups and drills, and whose vmtwin-watch runs.

# shellcheck source=SCRIPTDIR/backup.sh
. "$test_home/lib/backup.sh"
# shellcheck source=SCRIPTDIR/drill.sh
. "$test_home/lib/drill.sh"

backups_begin() {
	nas_begins && configure "borg = $repository" && on host1 vmtwin backup --init </dev/null && copy_settings host1
}
gets_agent_and_screen() {
	from=$(vm_host) && to=$(other "$from") && cp "$guest/initrd-watched" "$world/guest/" &&
		define_anew "s|/initrd<|/initrd-watched<|; s|</devices>|<video><model type='vga'/></video>$agent_channel&|"
}
drill_fails() { says 2 failed drill host1 vm1 --timeout 1s; }
drills_are_scheduled() {
	on_both bash -c 'mkdir -p "$1" && ln -sf /lib/systemd/system/vmtwin-drill.timer "$1" && sync -f "$1"' - /etc/systemd/system/timers.target.wants
}

sent() { grep -E "^vmtwin $1" "$world/sent"; } # PATTERN
sent_once() { wait_for 240 sent "$1" && [ "$(sent "$1" | wc -l)" = 1 ] || ! cat "$world/sent"; }
alerts_begin() {
	install -m 666 /dev/null "$world/sent" &&
		on_both bash -c 'umask 077 && printf "%s\n" "alert = /usr/bin/tee -a /run/world/sent" "patience_s = 20" >/etc/vmtwin/alert.conf && sync -f /etc/vmtwin'
}
