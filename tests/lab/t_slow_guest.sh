# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Pacemaker waits for the stop of app, whose guest ignores the request for 14 minutes, and does nothing else. A lost host is fenced all
# the same, and vm1 is taken over. app's guest loses its time only if vm1 is down and waits for it.

# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"

readonly usual_s=60 # on a busy machine

settled() { on "$1" timeout 120 crm_resource --wait; }
app_is_stopping() { quiet_on "$1" timeout 15 vmtwin status app | grep -qE 'stopping.* [0-9]+ s left'; }
app_is_off() { not app_runs_on "$1"; }
app_role() { on "$1" timeout 30 crm_resource --quiet --resource app --meta --set-parameter target-role --parameter-value "$2"; }
forget_app_story() { on "$1" truncate -s 0 /var/log/vmtwin/app.log; }
vm1_to() { [ "$(vm_host)" = "$1" ] || { on host1 timeout 300 vmtwin move vm1 "$1" && goes_on 10 "$boot_limit_s" && becomes_green; }; }

# arrange APP_HOST VM1_HOST: both run there, and all is green.
arrange() {
	app_role "$1" Started && wait_for 120 app_runs && wait_for "$green_limit_s" app_green && settled "$1" || return 1
	if ! app_runs_on "$1"; then
		forget_app_story "$(other "$1")"
		on "$1" timeout 300 vmtwin move app "$1" --restart &
		wait_for 60 app_said "$(other "$1")" 'the cluster stops the VM' && on "$(other "$1")" virsh -q destroy app && wait $! || return 1
	fi
	becomes_green && vm1_to "$2" && wait_for "$green_limit_s" app_green && settled "$1" && forget_app_story "$1"
}
stop_app() { app_role "$1" Stopped && wait_for 60 app_said "$1" 'the cluster stops the VM'; }
app_keeps_its_time() { app_runs_on "$1" && denies app_said "$1" 'by force'; }
end_app() { on "$1" virsh -q destroy app; }
recovers() { # HOST
	lab boot "$lab_name" "$1" >/dev/null 2>&1
	need "PRIM and SECOND green" becomes_green
	check "$(verdict)" nothing_lost
}

# The other host has vm1, and loses power.
takeover() { # WHO HOST
	local lost reads since
	lost=$(other "$2")
	need "$1: app runs on $2, vm1 on $lost" arrange "$2" "$lost"
	reads=$(founds)
	need "app is being stopped" stop_app "$2"
	check "status there shows the time left" wait_for 20 app_is_stopping "$2"
	check "status on $lost too" wait_for 20 app_is_stopping "$lost"
	since=$(now_ms)
	need "$lost loses power" lab power-cut "$lab_name" "$lost"
	need "vm1 is taken over in the usual time" wait_for "$usual_s" vm_runs_on "$2"
	note "$1: vm1 was started after $(took "$2" "$since" 'the VM is started') ms"
	check "app's log says why its guest lost its time" app_said "$2" "by force.*VM vm1 .*$lost"
	need "vm1 reads back" read_back $((reads + 1))
	recovers "$lost"
}

# The other host has only copies, and FAULT takes it away.
secondary_lost() { # WHAT HOST FAULT...
	local lost since starts
	lost=$(other "$2")
	need "$1: both VMs run on $2" arrange "$2" "$2"
	need "app is being stopped" stop_app "$2"
	since=$(now_ms) starts=$(boots)
	need "$1" "${@:3}"
	need "vm1 goes on alone in the usual time" wait_for "$usual_s" has_said "$2" "$since" "$said_alone"
	note "$1: alone after $(took "$2" "$since" "$said_alone") ms"
	lab mend "$lab_name" all
	check "its guest writes, for longer than app's would have after a takeover" goes_on 500 180
	check "nothing waits for app: its guest keeps its time" app_keeps_its_time "$2"
	check "vm1 never stopped" test "$starts" = "$(boots)"
	end_app "$2"
	recovers "$lost"
	check "only $lost was fenced, once" test "$(grep -c "$lost" <<<"$(fenced_hosts)") $(fenced_hosts | wc -l)" = "$((fenced + 1)) $((fenced + 1))"
}
fenced_hosts() { quiet_on "$dc" timeout 15 stonith_admin --history '*' --verbose --output-as=xml | grep 'status="success"' | grep -o 'target="[^"]*"'; }

dc=$(coordinator)
need "a second unit" app_up "$dc"
takeover "on the controller's host" "$dc"

if [ "$VT_SOAK" = yes ]; then
	fenced=$(fenced_hosts | wc -l)
	secondary_lost "the secondary loses power" "$dc" lab power-cut "$lab_name" "$(other "$dc")"
	fenced=$(fenced_hosts | wc -l)
	secondary_lost "all networks are cut" "$dc" lab cut "$lab_name" all pair

	need "vm1's worker dies: both VMs run on $dc" arrange "$dc" "$dc"
	need "app is being stopped" stop_app "$dc"
	reads=$(founds)
	on "$dc" kill -9 "$(worker_pid "$dc")"
	need "vm1 is started again" read_back $((reads + 1)) $((usual_s + boot_limit_s))
	check "app's log says why its guest lost its time" app_said "$dc" "by force.*VM vm1 .*failed"
	tidy

	need "maintenance mode: both VMs run on $dc" arrange "$dc" "$dc"
	need "app is being stopped" stop_app "$dc"
	maintenance true
	fenced=$(fenced_hosts | wc -l) since=$(now_ms)
	need "the secondary loses power" lab power-cut "$lab_name" "$(other "$dc")"
	check "vmtwind sees that Pacemaker would not fence" wait_for "$usual_s" has_said "$dc" "$since" "would not fence"
	check "nobody is fenced" test "$fenced" = "$(fenced_hosts | wc -l)"
	on "$dc" timeout 60 pcs property set maintenance-mode=false
	check "after the maintenance vm1 goes on alone" wait_for "$usual_s" has_said "$dc" "$since" "$said_alone"
	end_app "$dc"
	recovers "$(other "$dc")"

	lost=$(other "$dc")
	need "a host that is back within the delay: app runs on $dc, vm1 on $lost" arrange "$dc" "$lost"
	on "$dc" sh -c 'pcs resource meta vm1 priority=100 && pcs property set priority-fencing-delay=300s' && settled "$dc"
	need "app is being stopped" stop_app "$dc"
	reads=$(founds) since=$(now_ms)
	need "$lost loses power" lab power-cut "$lab_name" "$lost"
	need "$dc notices" wait_for "$usual_s" has_said "$dc" "$since" "left the cluster membership"
	check "$lost has the priority: no fencing is asked for yet" throughout 10 not has_said "$dc" "$since" "asks for the fencing"
	lab boot "$lab_name" "$lost"
	need "vm1 is started again" read_back $((reads + 1)) $((2 * usual_s + boot_limit_s))
	recovers "$lost"
	check "no fencing was asked for its absence once it was back" not has_said "$dc" "$since" "asks for the fencing"
	on "$dc" sh -c 'pcs resource meta vm1 priority=10 && pcs property set priority-fencing-delay=2s'

	takeover "the controller's host is lost" "$(other "$(coordinator)")"

	dc=$(coordinator) lost=$(other "$dc")
	need "a start that waits: app runs on $dc, vm1 on $lost" arrange "$dc" "$lost"
	stop_app "$dc" && end_app "$dc" && settled "$dc"
	reads=$(founds)
	on "$dc" timeout 60 pcs resource update app start_after=vm1 start_delay=600 op start timeout=700s
	app_role "$dc" Started
	need "app waits for its start_delay" wait_for 60 app_said "$dc" 'the VM waits'
	need "$lost loses power" lab power-cut "$lab_name" "$lost"
	need "vm1 is taken over in the usual time" wait_for "$usual_s" vm_runs_on "$dc"
	check "app's log says why it waits no longer" app_said "$dc" "waits no longer.*VM vm1"
	need "vm1 reads back" read_back $((reads + 1))
	recovers "$lost"
	host=$(app_host)
	forget_app_story "$host"
	stop_app "$host" && end_app "$host"
fi

check "app is taken out" on host1 timeout 300 vmtwin-config remove app
app_forget
