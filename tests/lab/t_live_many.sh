# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# A standby with ten VMs: vm1, and nine whose guests are firmware alone. They move live, one at a time.
# Afterwards: a new lab, because the units stay.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"

unit_made() { # NUMBER
	local host app_dir=/srv/app$1
	on "$from" bash -c 'mkdir -p "$1" && qemu-img create -q -f qcow2 "$1/app.qcow2" 16M && sed "s/>app</>$2</" >"$1/$2.xml"' - "$app_dir" "app$1" <<<"$(app_xml)" || return 1
	for host in host1 host2; do
		on "$host" vmtwin create "app$1" --directory "$app_dir" --hosts host1,host2 --good-host "$from" --port $((7790 + $1)) || return 1
	done
}
all_green() { quiet_on host1 timeout 30 vmtwin status >/dev/null; }
all_run_on() { [ "$(quiet_on "$1" timeout 20 virsh -q list --name --state-running | grep -c .)" = 10 ]; }
stories() { on host1 bash -c 'cat /var/log/vmtwin/*.log' && on host2 bash -c 'cat /var/log/vmtwin/*.log'; }
starts_of_all() { stories | grep -c 'the VM is started'; }
one_at_a_time() { stories | grep -E 'the VM is mov(ing|ed) live' | sort | awk '/is moving/ && open++ { print; bad = 1 } /is moved/ { open = 0 } END { exit bad }'; }

need "vm1 is ready" vm1_ready
from=$(vm_host)
to=$(other "$from")
for ((i = 1; i <= 9; i++)); do need "unit app$i" unit_made $i; done
need "they are in the cluster" on host1 timeout 120 vmtwin-config apply app{1..9}
need "all run on $from" wait_for 300 all_run_on "$from"
need "all are green" wait_for 300 all_green
starts=$(starts_of_all)

began=$SECONDS
need "vmtwin standby" on "$to" timeout 900 vmtwin standby "$from"
note "vmtwin standby with 10 VMs: $((SECONDS - began)) s"
check "all run on $to" all_run_on "$to"
need "vmtwin unstandby" on "$to" timeout 900 vmtwin unstandby "$from"

began=$SECONDS
need "pcs node standby" on "$to" timeout 900 pcs node standby "$to" --wait=800
note "pcs node standby with 10 VMs: $((SECONDS - began)) s"
check "all run on $from" all_run_on "$from"
check "none was restarted" test "$starts" = "$(starts_of_all)"
check "they moved one at a time" one_at_a_time
check "no failure is counted" test -z "$(failures)"
check "$(verdict)" nothing_lost
