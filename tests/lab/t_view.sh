# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# vmtwin view with a running guest, and with QEMU's real guest agent.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

job() { on "$1" timeout 300 vmtwin "${@:2}" </dev/null; } # HOST WORDS...
agent_says() { says 0 "$1" virsh_on "$host" qemu-agent-command vm1 '{"execute":"guest-fsfreeze-status"}' --timeout 3; }
# A mounted ext4 needs recovery, and a frozen one does not.
features() { # HOST OPTION...
	job "$1" view vm1 "${@:2}" -- sh -c 'qemu-img convert -O raw vm1.qcow2 /srv/raw && dumpe2fs -h /srv/raw && rm /srv/raw' 2>&1
}
is_clean() { local said; said=$(features "$@") && [[ $said == *has_journal* && $said != *needs_recovery* ]] || ! echo "$said"; }
stays_the_same() { job "$1" view vm1 -- sh -c 'cp vm1.qcow2 /srv/first && sleep 3 && cmp vm1.qcow2 /srv/first && ! cmp -s vm1.qcow2 "$0"' "$store/data/vm1.qcow2"; }
has_no_view() { denies quiet_on "$1" grep vmtwin-view /proc/mounts; }
# Reads until that fails, and would then call it a success.
reader() { job "$1" view vm1 -- sh -c 'touch /run/reading; while cat vm1.qcow2 >/dev/null; do :; done; rm /run/reading'; }

host=$(vm_host) second=$(other "$host") store=${vm_dir%/*}/.vmtwin/vm1
check "it stays while the guest writes" stays_the_same "$second"
check "it is read-only" says 1 "Read-only" job "$second" view vm1 -- touch vm1.qcow2
check "the command's exit code is passed on" says 7 "" job "$second" view vm1 -- sh -c 'exit 7'
check "a command that is not there" says 127 "cannot run nothing" job "$second" view vm1 -- nothing
check "the primary names the other host" says 1 "made on $second" job "$host" view vm1 -- true
check "a freeze needs an agent" says 1 "needs qemu-guest-agent" job "$second" view vm1 --freeze -- true
check "no view is left" has_no_view "$second"

cp "$guest/initrd-watched" "$world/guest/"
need "the guest gets an agent" redefine "$host" "s|/initrd<|/initrd-watched<|
	s|</devices>|<channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>&|"
need "it is restarted" job "$host" restart vm1
need "its agent answers" wait_for 90 agent_says thawed
need "it writes" goes_on 10
check "without a freeze it is like after a power cut" says 0 needs_recovery features "$second"
for mode in async sync; do
	need "mode $mode" job "$host" set vm1 mode=$mode
	need "both hosts have it" wait_for 60 mode_is $mode
	check "$mode: with a freeze its file system is clean" is_clean "$second" --freeze
	check "$mode: it is thawed" agent_says thawed
done
check "standard output is the command's" test "$(job "$second" view vm1 --freeze -- echo only 2>/dev/null)" = only

check "nobody ends a freeze" says 1 "no view was made within" job "$host" freeze vm1 1
check "... and it is thawed" agent_says thawed
on "$host" sh -c 'echo $$ >/run/freezer; exec vmtwin freeze vm1 1' >/dev/null 2>&1 &
need "another freeze" wait_for 30 agent_says frozen
check "its process is killed" on "$host" sh -c 'kill -9 "$(cat /run/freezer)"'
check "the cluster thaws it" wait_for 60 agent_says thawed
job "$host" freeze vm1 1 >/dev/null 2>&1 &
need "a freeze before a move" wait_for 30 agent_says frozen
check "it moves" job "$host" move vm1 --live
host=$second second=$(other "$second")
check "... and arrives thawed" agent_says thawed
need "green" becomes_green

check "a killed worker is an error, whatever the command says" says 1 "mirror has stopped" reader "$second" &
need "it is read" wait_for 30 on "$second" test -e /run/reading
check "the worker is killed" on "$second" sh -c 'kill -9 "$(cat /run/vmtwin/vm1.pid)"'
wait $!
check "no view is left" has_no_view "$second"
need "green again" becomes_green

lab fence-mode "$lab_name" lie # or fencing would boot it, and its resync would end a view
need "power cut of $second" lab power-cut "$lab_name" "$second"
need "$host is alone" wait_for 120 state_is "$host" ALONE
need "it writes" goes_on 10
check "alone: it stays while the guest writes" stays_the_same "$host"
check "alone: with a freeze" is_clean "$host" --freeze
check "it is still alone" state_is "$host" ALONE
check "$(verdict)" nothing_lost
