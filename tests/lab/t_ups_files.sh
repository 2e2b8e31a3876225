# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# `vmtwin setup --ups` meets a pair that was made by hand, and apcupsd as people have it. What it says is then true.

dir=/etc/apcupsd
connect() { on host1 timeout 120 vmtwin setup --ups </dev/null; }
# As Debian installs it. The lab has no systemd.
has_apcupsd() { # HOST
	on "$1" bash -ec 'rm -rf "$1" /etc/nut; mkdir "$1"; printf "UPSTYPE usb\nBATTERYLEVEL 5\nMINUTES 3\n" >"$1/apcupsd.conf"
		install /bin/true /usr/sbin/apcupsd; rm -f /usr/bin/systemctl
		printf "#!/bin/sh\ncase \$* in *nut-monitor*) [ \$1 = try-restart ] ;; esac\n" >/usr/bin/systemctl; chmod 755 /usr/bin/systemctl' - $dir
}
has_script() { on host1 bash -c 'printf "%s\n" "#!/bin/sh" "${@:3}" >"$1/doshutdown" && chmod "$2" "$1/doshutdown"' - $dir "$@"; } # MODE LINE...
follows_advice() {
	local line
	line=$(connect 2>&1 | sed -n 's/.*this line: \(.*exit 99\).*/\1/p')
	[ -z "$line" ] || on host1 bash -c 'echo "$2" >>"$1/doshutdown"' - $dir "$line"
}
# Runs a copy of the script, with echo in place of vmtwin, as apccontrol would.
calls_vmtwin() {
	on host1 bash -c 'test -x "$1" && sed "s|/usr/sbin/vmtwin|echo|" "$1" | sh | grep -q "shutdown --site" || { ls -l "$1"; cat "$1"; exit 1; }' - $dir/doshutdown
}
is_true_or_refused() { ! connect || "$@"; } # CHECK...
has_time() { on host1 awk '$1 == "MINUTES" { print; minutes = $2 } END { exit minutes < 5 }' $dir/apcupsd.conf; }
readonly ours='/usr/sbin/vmtwin shutdown --site --within 5min && exit 99'

for host in host1 host2; do need "$host has apcupsd" has_apcupsd $host; done
need "check advises the command" says 0 'run .vmtwin setup --ups' with_line . on host1 vmtwin check
check "it works on a pair that was made by hand" connect

for host in host1 host2; do
	need "$host has the file of setup" on $host bash -c 'umask 077 && echo "hosts = host1 host2" >/etc/vmtwin/site.conf'
done
need "now it works" eval 'has_apcupsd host1 && connect && calls_vmtwin && has_time'

need "a script of the site's own" eval 'has_apcupsd host1 && has_script 755 "echo goodbye" && follows_advice'
check "the battery lasts for the five minutes" is_true_or_refused has_time

need "one that ends like Debian's hooks" eval 'has_apcupsd host1 && has_script 755 "echo goodbye" "exit 0" && follows_advice'
check "vmtwin is reached" is_true_or_refused calls_vmtwin

need "a script whose chmod was forgotten" eval 'has_apcupsd host1 && has_script 644 "$ours"'
check "apcupsd can run it" is_true_or_refused calls_vmtwin

need "NUT was tried once, and is disabled" eval 'has_apcupsd host1 &&
	on host1 bash -c "mkdir /etc/nut && echo MONITOR ups@localhost 1 user secret primary >/etc/nut/upsmon.conf"'
check "apcupsd, which runs, is connected" is_true_or_refused calls_vmtwin
