# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# stop --now and restart --now. The guest of app would ignore a shutdown for 14 minutes, so each command that ends in time has not waited for it.

# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"

job() { on "$1" timeout 120 vmtwin "${@:2}" </dev/null; } # HOST WORD...
qemu_of_app() { on "$(app_host)" cat /run/libvirt/qemu/app.pid; }
is_idle() { on host1 timeout 120 crm_resource --wait; }
has_no_failure() { lacks '<failure |fail-count|<fence_event' on host1 crm_mon -1 --output-as=xml --include=all; }
stays_off() { is_idle && denies app_runs; }
is_waited_for() { quiet_on host1 timeout 15 vmtwin status app | grep -qE 'stopping.* [0-9]+ s left'; }
begins() { # HOST WORD...: the command runs until it waits for the guest
	job "$@" >"$world/waiting" 2>&1 &
	waiting=$!
	need "$2 waits for the guest" wait_for 90 is_waited_for
}
has_ended_with() { # CODE TEXT
	wait "$waiting"
	check "the command that has waited ends too" says 0 "$2" bash -c 'cat "$1" && [ "$2" = "$3" ]' - "$world/waiting" $? "$1"
}

need "a second unit" app_up host1
need "app runs" wait_for 120 app_runs_on host1
need "the cluster is idle" is_idle

before=$(qemu_of_app)
check "a reset from the other host" says 0 "app: running on host1" job host2 restart app --now
check "it has another QEMU" are_different "$before" "$(qemu_of_app)"
check "switched off from the other host" says 0 "is switched off" job host2 stop app --now
check "it stays off" stays_off
check "the log says who has ended it" app_said host1 'switched off at once'
check "a VM that is off is left so" says 0 "app: off" job host1 stop app --now
check "start does not say that it is off" lacks 'app: off' job host1 start app

begins host1 stop app
check "it advises --now" wait_for 60 grep -q 'vmtwin stop app --now' "$world/waiting"
check "during a stop: a reset" says 0 "app: running on host1" job host2 restart app --now
kill "$waiting" 2>/dev/null # whether it has seen the VM off is a matter of chance
wait "$waiting"

begins host2 restart app
check "during a restart: a reset" says 0 "app: running on host1" job host2 restart app --now
has_ended_with 0 "app: running on host1"
begins host1 restart app
check "during a restart: off" says 0 "app: off" job host2 stop app --now
has_ended_with 0 "stays off"
check "it stays off" stays_off
need "it starts" job host1 start app

need "both hosts are ready" wait_for "$green_limit_s" app_green
begins host1 move app --restart
need "during a move: a reset" says 0 "app: running on host2" job host1 restart app --now
has_ended_with 0 host2
need "both hosts are ready" wait_for "$green_limit_s" app_green
begins host1 standby host2 --restart
need "during a standby: off" says 0 "app: off" job host2 stop app --now
has_ended_with 1 "app is set to stay off"
check "it stays off" stays_off
need "it starts" job host1 start app
check "Pacemaker has seen no failure" has_no_failure

# Pacemaker begins no other stop while it waits for app, so the monitor of vm1 finds that VM off.
host=$(vm_host)
begins host1 stop app
job "$(other "$host")" stop vm1 --now >"$world/second" 2>&1 &
second=$!
check "behind another guest's shutdown, a VM is switched off all the same" wait_for 30 grep -q 'is switched off' "$world/second"
check "its QEMU is gone" denies vm_runs_on "$host"
check "two monitors later that is no failure" throughout 25 has_no_failure
check "the other guest keeps its time" app_runs
check "the cluster has not stopped vm1 yet, so its monitor has run" kill -0 $second
check "during a stop: off" says 0 "app: off" job host2 stop app --now
has_ended_with 0 "app: off"
wait $second
check "and so does the one behind it" are_equal 0 $?
reads=$(founds)
need "vm1 starts" job host1 start vm1
check "it reads back" read_back $((reads + 1))
check "$(verdict)" nothing_lost
check "Pacemaker has seen no failure" has_no_failure
