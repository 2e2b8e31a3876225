# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# `vmtwin shutdown --site` on host1, while host2 has a slow guest that is no unit. Either host's UPS may cut the power of both, so host1
# waits for it. tests/machines/t_ups.sh has a real power-off.

# shellcheck source=SCRIPTDIR/lib/ups.sh
. "$test_home/lib/ups.sh"

no_mirror_runs() { lacks 'Promoted|Unpromoted|Stopping|Demoting' quiet_on host1 crm_mon -1; }
asked_again() { [ "$(quiet_on host1 cat /run/asked | wc -l)" -ge 3 ]; }
has_asked_or_is_off() { asked_again || [ -e "$world/off-host1" ]; }

for host in host1 host2; do need "$host has a UPS" with_apcupsd $host; done
need "host1 counts its questions" on host1 bash -ec 'mv /usr/sbin/attrd_updater{,.real}
	printf "#!/bin/sh\n[ \$1 != --query ] || echo >>/run/asked\nexec /usr/sbin/attrd_updater.real \"\$@\"\n" >/usr/sbin/attrd_updater
	chmod 755 /usr/sbin/attrd_updater'
need "the guest on host2" on host2 virsh create /dev/stdin <<<"$slow_xml"
need "the copy of a trial start on host1" on host1 virsh create --paused /dev/stdin <<<"${slow_xml/slow/vmtwin-trial-other}"
need "Pacemaker runs one action at a time, as under load" on host1 pcs property set batch-limit=1
need "the shutdown begins" on host1 bash -c 'setsid vmtwin shutdown --site --within 1h >/run/world/shutdown.out 2>&1 </dev/null &'
need "the units stop" wait_for 300 no_mirror_runs
check "host2 has left first, so host1 could start alone" on host1 vmtwind --tell-newest
need "host1 has done its part" wait_for 300 has_asked_or_is_off
check "it waits for host2's guest" test ! -e "$world/off-host1"
check "it leaves the copy alone" says 0 paused on host1 virsh domstate vmtwin-trial-other
need "that ends" on host2 virsh destroy slow
for host in host1 host2; do
	check "$host powers off" wait_for 120 test -e "$world/off-$host"
	check "and its UPS has the flag" on $host test -e /etc/apcupsd/powerfail
done
