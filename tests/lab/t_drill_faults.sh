# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# What refuses or ends a drill. None of it counts as a result, and nothing is left behind.

# shellcheck source=SCRIPTDIR/lib/drill.sh
. "$test_home/lib/drill.sh"

runs() { keep "$@" && kept_says 'is booting'; } # HOST WORDS...
command_on() { quiet_on "$1" pgrep -o -f '^[^ ]*vmtwin drill vm1'; }
signal_drill() { on "$1" kill "-$2" "$(command_on "$1")"; } # HOST SIGNAL
ends_with() { kept_says "$1" && kept_says "^exit $2" && is_tidy "$to"; } # TEXT CODE
copy_runs() { quiet_on "$to" pgrep -f 'guest=vmtwin-drill-vm[1],'; }

from=$(vm_host)
to=$(other "$from")
plain=$(definition "$from")
on "$to" rm -f /var/lib/vmtwin/outcomes/vm1.drill

for words in '' 'vm1 --all' '--all --keep' 'vm1 --backup --from /' 'vm1 --timeout 0' 'vm1 --timeout soon' 'vm1 --space 5'; do
	# shellcheck disable=SC2086 # words
	check "wrong usage: $words" says 64 . drill "$to" $words
done
check "an unknown unit" says 1 'no such unit' drill "$to" vm9
check "a missing directory" says 1 '/nowhere: No such file' drill "$to" vm1 --from /nowhere
check "a directory without the VM" says 1 'has no vm1.xml' drill "$to" vm1 --from /root
need "the definition asks for 4 TiB" define_anew "s|<memory .*|<memory unit='TiB'>4</memory>|"
check "there is not enough memory" says 1 'needs 4194816 MiB of memory' drill "$to" vm1
need "the definition is as before" define_as "$plain"

check "a guest that writes too much is ended" says 1 'written more than 1 MiB' drill "$to" vm1 --space 1M
need "a drill runs" runs "$to" vm1
on "$to" bash -c 'read -r size free < <(df -B1 --output=size,avail "$1" | tail -n1); fallocate -l $((free - size * 3 / 100)) /var/lib/libvirt/images/filler' - $drills
check "a disk that is nearly full ends it" ends_with 'nearly full' 1
on "$to" rm /var/lib/libvirt/images/filler

need "a drill runs for the other host" runs "$from" vm1
signal_drill "$from" TERM
check "a signal there ends it" ends_with 'no result' 6

need "a drill runs" runs "$to" vm1
signal_drill "$to" KILL
check "nothing is left of a killed one" is_tidy "$to"

need "a drill runs" runs "$to" vm1
on "$to" kill -KILL "$(service_pid "$to" libvirtd)"
check "a crash of libvirtd ends it" ends_with 'libvirt does not answer' 1

need "libvirtd is back" wait_for 60 virsh_on "$to" list
need "a drill runs" runs "$to" vm1
on "$to" bash -c 'kill -KILL $(pgrep -P "$1" -o)' - "$(command_on "$to")"
check "the end of its view ends it" ends_with 'no result: .*view' 1

need "PRIM and SECOND green" becomes_green
need "a drill runs" runs "$to" vm1
signal_drill "$to" STOP
check "the VM moves there although the drill's command hangs" on "$from" timeout 200 vmtwin move vm1 --live
check "... and the drill's guest is gone" denies copy_runs
signal_drill "$to" CONT
check "... as it then says" ends_with 'this host is needed for the VM vm1' 6

check "none of this was recorded" denies on "$to" test -e /var/lib/vmtwin/outcomes/vm1.drill
check "PRIM and SECOND green" becomes_green
check "$(verdict)" nothing_lost
