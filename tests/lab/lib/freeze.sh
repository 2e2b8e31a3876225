# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by the topics about freezes, after test.sh
# A guest whose agent has a freeze hook that waits.

# shellcheck source=SCRIPTDIR/ready.sh
. "$test_home/lib/ready.sh"

job() { on "$1" timeout 300 vmtwin "${@:2}" </dev/null; } # HOST WORDS...
job_for() { on "$2" timeout -s INT -k 10 "$1" vmtwin "${@:3}" </dev/null; } # SECONDS HOST WORDS...
is_interrupted() { job_for "$@"; (($? == 124)); } # SECONDS HOST WORDS...
hooked_initrd() {
	local more=$lab_dir/hooked
	mkdir -p "$more" && sed 's|qemu-ga --path|qemu-ga --fsfreeze-hook=/hook --path|' "$guest/cache/watched/init" >"$more/init" &&
		printf '#!/bin/busybox sh\n[ "$1" != freeze ] || busybox sleep "$(busybox cat /delay)"\n' >"$more/hook" && chmod 755 "$more"/* &&
		{ cat "$guest/initrd-watched" && (cd "$more" && find . -type f | cpio -o -H newc --quiet); } >"$world/guest/initrd-hooked"
}
hook_takes() { # SECONDS
	virsh_on "$host" qemu-agent-command vm1 \
		'{"execute":"guest-exec","arguments":{"path":"/bin/busybox","arg":["sh","-c","echo '"$1"' >/delay; echo DELAY '"$1"' >/dev/console"]}}' &&
		wait_for 30 grep -q "DELAY $1\b" "$console"
}
has_no_mark() { says_nothing quiet_on "$host" find /run/vmtwin -name '*.frozen' -o -name '*.agent'; }
