# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # session.sh's
# Around `vmtwin setup`: the third machine, a person who answers its questions, and what must hold for a site that it has made.

# As Debian's installer leaves it: root cannot log in with a password, and the first account may use sudo.
ssh_install() { # HOST
	type_line "$1" "apt-get install openssh-server sudo && useradd -m -G sudo ops && echo ops:$password | chpasswd"
}
third_install() { ssh_install host3 && type_line host3 "apt-get install corosync-qnetd"; }

# README's step 1, and its reader's VM.
hosts_install() {
	need "the third machine has ssh and corosync-qnetd" third_install
	type_step 1 both "$(readme_steps | own_words | sed -n 's/^1 both //p')" || exit 1
	need "a VM from virt-install runs on host1" vm_install
}

# What a script needs in the place of a person.
script_prepare() { # HOST
	printf '%s\n' "$password" >"$lab_dir/$1/root/password"
	printf '%s\r\n' "$bmc_password" >"$lab_dir/$1/root/bmc-password"
	host "$1" 'ssh-keygen -q -t ed25519 -N "" -f ~/.ssh/id_ed25519 && ssh-keyscan host3 >.ssh/known_hosts && cat .ssh/id_ed25519.pub' |
		host host3 'mkdir -p .ssh && grep ^ssh- >>.ssh/authorized_keys'
}

code_shown() { sed -n 's/^It asks for this code: //p' "$lab_dir/host2.dialogue" | grep .; }

setup_answer() { # QUESTION
	case $1 in
	"Password of host"?"'s BMC: ") answer=$bmc_password ;;
	"Password of "*": " | *"'s password: ") answer=$password ;;
	"Code that host2 shows: ") answer=$(wait_for 900 code_shown >/dev/null; code_shown) ;;
	"Does host"?" have the cluster already"*"[y/N] ") answer=$(quiet_on host1 test -e /etc/corosync/authkey && echo y || echo n) ;;
	"Address of host"?"'s BMC"*"): ") answer=$(bmc_address "${1:11:5}") ;;
	"Addresses on such a cable"*"): ") answer='' ;;
	"Account in the BMCs: ") answer='admin' ;;
	"Name or address of that machine"*"): ") answer=host3 ;;
	"Account "*"(Enter: root): ") answer=ops ;;
	*"(yes/no/[fingerprint])? " | "Go on? [y/N] ") answer=yes ;;
	*"which reboots it? [y/N] ") answer=$(short_or_long n y) ;;
	*) return 1 ;;
	esac
}

# On a terminal. What it showed is added to $lab_dir/HOST.dialogue.
setup_dialogue() { # HOST LINE
	local letter line='' answer screen keys pid
	coproc on "$1" timeout 1800 script -qec "$2" /dev/null 2>&1
	pid=$!
	exec {screen}<&"${COPROC[0]}" {keys}>&"${COPROC[1]}"
	while IFS= read -r -N 1 -u "$screen" letter; do
		[ "$letter" = $'\r' ] || line+=$letter
		if [ "$letter" = $'\n' ] || { setup_answer "$line" && echo "$answer" >&"$keys"; }; then
			printf %s "$line" | tee -a "$lab_dir/$1.dialogue"
			line=''
		fi
	done
	wait "$pid"
}

# The clock, the delays and the disk's speed are those of the machine that runs the test.
# Unlike a real guest, ours boots a kernel from outside its disk, and needs no LAN. ipmi_sim has only one power restore policy.
warns_only_of_alerts() { # HOST
	local said
	said=$(on "$1" vmtwin check) || { echo "$said"; return 1; }
	grep -q '^warning  *alerts: this host would tell nobody' <<<"$said" &&
		! grep '^warning' <<<"$said" | grep -vE '^warning +(alerts:|backups: none are made|clock: not synchronised|delays within|network default .* is NAT|host. may stay off|.*: (an answer takes|a write of 4 KiB|/run/world/guest/))'
}

# pcs has its logins, no password opens pcsd, and the vote needs TLS.
is_closed() { # HOST
	on "$1" pcs pcsd status && says 0 '^hacluster L ' on "$1" passwd --status hacluster &&
		says 0 '^TLS:\s+Required' on "$1" corosync-qdevice-tool -s -v
}

# strace sees each command line that a monitor of the other host's BMC starts.
keeps_passwords() { # HOST
	local seen=$lab_dir/$1.seen fencer tracer
	fencer=$(pgrep --ns "$(machine_init "$1")" --nslist pid -f '/pacemaker-fenced$') || return 1
	strace -f -v -s 1000 -e trace=execve -p "$fencer" 2>"$seen" &
	tracer=$!
	wait_for 30 grep -q attached "$seen" && on "$1" stonith_admin --query "power-$(other "$1")"
	kill "$tracer"
	wait "$tracer"
	grep -q 'execve("/usr/bin/ipmitool"' "$seen" || { echo "ipmitool was not seen"; return 1; }
	{ on "$1" cibadmin -Q && on "$1" journalctl; } >>"$seen" || return 1
	! grep -rlFs -e "$password" -e "$bmc_password" "$seen" "$lab_dir/$1.dialogue" "$lab_dir/$1"/{var/log,var/lib/pacemaker,etc/vmtwin/site.conf} | grep .
}

# A host loses power together with its BMC, and nobody types anything.
loses_power() { # primary|secondary [SITE]
	local dead pulled_ms started_ms limit_ms reads
	scenario "plug of the $1 pulled${2:+, $2}"
	dead=${!1} reads=$(founds) limit_ms=$(takeover_limit_ms "$primary")
	need "$scenario: its BMC is dead" bmc_off "$dead"
	pulled_ms=$(now_ms)
	need "$scenario: so is the host" machine_kill "$dead"
	if [ "$1" = primary ]; then
		need "$scenario: the VM starts, and reads its disk" read_back $((reads + 1)) "$settle_limit_s"
		started_ms=$(on "$secondary" date -r /run/libvirt/qemu/vm1.pid +%s%3N)
		timely "$scenario: until QEMU began" $((started_ms - pulled_ms)) "$limit_ms"
	fi
	need "$scenario: the VM writes while that host is off" goes_on 20 "$settle_limit_s"
	[ "$1" = primary ] || check "$scenario: the VM never stopped" same_vm
	check "$scenario: nothing is to be typed on the dead host" lacks "\` on $dead|If $dead fails" \
		host "$(other "$dead")" 'vmtwin status; [ $? -le 2 ] && vmtwin explain vm1'
	check "$scenario: no attempt with its BMC follows the wait" lacks "is used against $dead" \
		on "$(other "$dead")" journalctl --since "@$((pulled_ms / 1000))"
	# Until Pacemaker has given the dead BMC's device up.
	outlast "$(short_or_long 0 110000)"
	need "$scenario: power returns" plug_in "$dead"
	settled
}
