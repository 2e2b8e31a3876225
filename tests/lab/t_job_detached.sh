# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A job outlives its terminal, and can be followed again from either host. Ctrl-C cancels it only where that is safe.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

# Sends the signal to the command's whole process group, as a terminal does, once the job waits for the records.
signal_revert() { # HOST SIGNAL
	on "$1" bash -c 'exec 3< <(exec env --default-signal=INT setsid vmtwin revert vm1 --yes 2>&1)
		until grep -qs replacing "$2" || ((SECONDS > 60)); do sleep 0.1; done
		kill "-$1" -- "-$!"; cat <&3' - "$2" "$store/data/.job.json"
}
in_background() { { job "$@"; echo "exit $?"; } >"$world/followed" 2>&1 & }
has_followed() { wait_for 120 grep -q ^exit "$world/followed" && says 0 'is as it was.*running on.*exit 0' tr '\n' ' ' <"$world/followed"; }

host=$(vm_host) second=$(second) reads=$(founds)
need "a snapshot" job "$host" snapshot vm1

need "the revert will have to wait" hold_records "$host"
need "its terminal is closed" signal_revert "$host" HUP
for asked in "$host" "$second"; do check "status on $asked shows that it runs" wait_for 20 job_is "$asked" running; done
check "another job is refused, and names it" says 1 "vmtwin follow vm1|revert vm1, on $host" job "$second" move vm1
check "so is a start" says 1 'revert is under way' job "$second" start vm1
in_background "$second" follow vm1
need "the revert may go on" release_records "$host"
check "the other host has followed it to its end" has_followed
need "the guest is back" read_back $((++reads))
check "its result can still be read" says 0 'has run on.*is as it was' eval 'job "$second" follow vm1 | xargs -0 echo | tr "\n" " "'

need "the next revert will have to wait" hold_records "$host"
check "Ctrl-C on the other host says that it goes on" says 0 'the job goes on.*vmtwin follow vm1' signal_revert "$second" INT
in_background "$second" revert vm1 --yes
need "the same command follows it" wait_for 20 grep -q 'runs on' "$world/followed"
need "that revert may go on" release_records "$host"
check "... and has its result" has_followed
need "the guest is back again" read_back $((++reads))
check "there were two reverts" are_equal 2 "$(job "$second" log vm1 -n 200 | grep -c 'the job `vmtwin revert vm1` is done')"
check "the log of all jobs has them" says 0 "\[$host\] the job .vmtwin revert vm1. begins" job "$second" log
check "no record is left" has_no_record
need "the snapshot is deleted" job "$second" snapshot vm1 --delete
