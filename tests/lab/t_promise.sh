# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# The promise itself. An administrator does something (lib/acts.sh). If that breaks the promise, status must name the cause on both hosts,
# and the command that it recommends must make the pair green. If not, the pair must stay green. Then the primary loses its power, or the VM
# is moved: it must come back with everything. One random act, 60 in the soak, or VT_ROUNDS; none is repeated before all have come.
# VT_ACTS="NAME..." chooses them.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
# shellcheck source=SCRIPTDIR/lib/acts.sh
. "$test_home/lib/acts.sh"

# Takes a random one from the deck, which is filled again when it is empty.
draw() {
	[ ${#deck[@]} -gt 0 ] || mapfile -t deck < <(compgen -A function act_ | sed 's/^act_//')
	local at=$((RANDOM % ${#deck[@]}))
	act=${deck[at]}
	deck=("${deck[@]:0:at}" "${deck[@]:at+1}")
}

# The definition from before the act, with the image that vda has now. A disk that was added stays until the next start, unless it is
# pulled, which the test guest does not answer.
restore() {
	local disk
	disk=$(disk_of "$host")
	on "$host" bash -c 'virsh -q define /dev/stdin <<<"$1"' - "${plain//$first_disk/$disk}" || return
	[ -z "$(disk_of "$host" vdp)" ] || restart
}

react() { # WHICH
	local began
	check "$1: done on $host" "act_$act" || return
	began=$(now_ms)
	if [ -z "${cause[$act]:-}" ]; then
		check "$1: the cluster is at rest" settled "$host" && check "$1: both hosts have judged" judged "$host" || return
		check "$1: it is green" becomes_green 20 || return
		check "$1: it stays green" throughout 3 is_green
		return
	fi
	check "$1: both hosts name the cause" is_named "${cause[$act]}" || return
	note "$1: named after $(($(now_ms) - began)) ms"
	check "$1: the recommended command makes it green" follow_advice "$second"
}

disturb() { # WHICH
	local reads began predicted
	check "$1: the guest writes" goes_on 10 || return
	reads=$(founds)
	if [ $((RANDOM % 2)) = 0 ]; then
		check "$1: move" on "$second" timeout 200 vmtwin move vm1 --restart || return
	else
		predicted=$(quiet_on "$host" vmtwin explain vm1 | sed -n "s/^If $host fails now, vm1 starts on $second after about \([0-9]*\) s, .*and nothing is lost .*/\1/p")
		check "$1: explain promises the takeover" test -n "$predicted" || return
		began=$(now_ms)
		check "$1: power cut of $host" lab power-cut "$lab_name" "$host" || return
	fi
	check "$1: the VM comes back" read_back $((reads + 1)) || return
	[ -z "${began:-}" ] ||
		timely "$1: the start, predicted after $predicted s" "$(took "$second" "$began" 'the VM is started')" $((predicted * 2000 + hiccup_ms))
	check "$1: $(verdict)" nothing_lost || return
	check "$1: it runs on $second" test "$(vm_host)" = "$second"
}

round() { # WHICH
	host=$(vm_host) || { check "$1: one host runs the VM" false; return; }
	second=$(other "$host")
	react "$1" && disturb "$1" || return
	host=$second
	check "$1: the other host is back" becomes_green || return
	! declare -F "undo_$act" >/dev/null || check "$1: undone" "undo_$act" || return
	check "$1: the definition is restored" restore || return
	check "$1: green again" becomes_green
}

plain=$(definition "$(vm_host)")
first_disk=$(disk_of "$(vm_host)")
read -ra deck <<<"${VT_ACTS:-}"
[ "$VT_SOAK" = yes ] && rounds=60 || rounds=1
rounds=${VT_ROUNDS:-$rounds}
[ ${#deck[@]} = 0 ] || rounds=${#deck[@]}
for ((i = 1; i <= rounds; i++)); do
	n=$((i * 100 + RANDOM % 100))
	draw
	round "$i/$rounds $act" || break
done
