# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# vmtwin screen on both hosts. vm1 gets VNC. app has SPICE and a serial console, as virt-install defines them, and its firmware has a menu there.

# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"
# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

job() { on "$1" timeout 300 vmtwin "${@:2}" </dev/null; }                  # HOST WORD...
viewer() { on "$1" timeout 200 python3 "$test_home/viewer.py" "${@:2}"; } # HOST WORD...
offers() { # HOST UNIT
	on "$1" bash -c 'echo $$ >"/run/screen-$1" && exec vmtwin screen "$1"' - "$2" >"$world/$1-$2" 2>&1 </dev/null &
	need "$1 offers the screen of $2" wait_for 60 grep -q Ctrl-C "$world/$1-$2"
}
closes() { on "$1" bash -c 'kill "$(<"/run/screen-$1")"' - "$2" && wait_for 30 on "$1" test ! -e "/run/vmtwin/$2.screen"; } # HOST UNIT
listeners() { on host1 ss -Hltn | awk '{ print $4 }' | sort && on host2 ss -Hltn | awk '{ print $4 }' | sort; }
has_no_carrier() { denies on host1 pgrep -f 'vmtwin screen' && denies on host2 pgrep -f 'vmtwin screen'; }
shows_picture() { says 0 'vm1.*a whole picture' viewer "$1" vnc $vm1_screen; } # HOST
shows_menu() { # HOST
	virsh_on host1 reset app && says 0 'Select boot device' viewer "$1" menu vmtwin screen app --serial
}
readonly vm1_screen=/run/vmtwin/vm1.screen

for host in host1 host2; do
	check "$host: a VM without a screen" says 1 'no screen of the type VNC or SPICE' job $host screen vm1
done
check "no such unit" says 4 "no unit 'vm9'" job host2 screen vm9
check "a serial console needs a terminal" says 1 'needs a terminal' job host2 screen vm1 --serial
check "a console that is a file" says 1 'no serial console' viewer host2 menu vmtwin screen vm1 --serial

plain_app=$(app_xml)
app_xml() {
	local xml=${plain_app/<\/os>/"<bios useserial='yes'/><bootmenu enable='yes' timeout='65000'/></os>"}
	local screens="<console type='pty'/><graphics type='spice' port='-1' tlsPort='-1' autoport='yes'><image compression='off'/></graphics>"
	echo "${xml/<\/devices>/"$screens</devices>"}"
}
need "a second unit" app_up host1
need "app runs" wait_for 120 app_runs_on host1
need "vm1 gets a screen" redefine host1 "s|</devices>|<graphics type='vnc'><listen type='none'/></graphics>&|"
reads=$(founds)
need "it is restarted" job host1 restart vm1
need "it reads back" read_back $((reads + 1))
need "both hosts are green" becomes_green

before=$(listeners)
for host in host1 host2; do
	offers $host vm1
	offers $host app
	check "$host: VNC" shows_picture $host
	check "$host: SPICE" says 0 '8 channels' viewer $host spice /run/vmtwin/app.screen
	check "$host: the serial console, in both directions" shows_menu $host
done
check "it prints the command for ssh" grep -q "ssh -N -L 5900:$vm1_screen root@host2" "$world/host2-vm1"
check "... and for each viewer" eval 'grep -q "remote-viewer vnc://localhost:5900" "$world/host2-vm1" && grep -q spice+unix:// "$world/host2-app"'
check "nothing more listens on the network" are_equal "$before" "$(listeners)"
check "only root may connect" says 0 '^600 root$' on host2 stat -c '%a %U' $vm1_screen
check "a second command names the same socket" says 0 "offers its screen at $vm1_screen already" job host2 screen vm1
check "... and leaves it" shows_picture host2

viewer host2 watch $vm1_screen >"$world/watching" &
watching=$!
need "a viewer stays" wait_for 60 grep -q picture "$world/watching"
check "a live move shares the port with it" job host1 move vm1 --live
wait $watching
check "its connection has ended with the move" are_equal 0 $?
for host in host1 host2; do check "$host: the next connection finds the VM" shows_picture $host; done

need "vm1 is stopped" job host1 stop vm1
check "a viewer of a VM that is off is sent away" says 1 'connection has ended|reset' viewer host1 vnc $vm1_screen
check "... and the command says why" wait_for 10 grep -q 'on host2: the VM does not run' "$world/host1-vm1"
need "vm1 gets a password" redefine host2 "s|<graphics type='vnc'|& passwd='secret'|"
reads=$(founds)
need "it starts" job host1 start vm1
need "it reads back" read_back $((reads + 1))
check "the password still applies" says 1 'a password is needed' viewer host1 vnc $vm1_screen

for host in host1 host2; do check "$host: the sockets go with their commands" eval "closes $host vm1 && closes $host app"; done
check "no process is left" wait_for 30 has_no_carrier
