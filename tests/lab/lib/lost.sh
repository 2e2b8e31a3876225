# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # variables are the tests'; bash -c gets its own
# What the topics about a lost host share. Sourced by them.

readonly start_alone_s=10

# That the text is absent counts only if the command has answered: it has printed something, and vmtwind was there.
tells() { # HOST COMMAND PATTERN
	local out code=0
	out=$(on "$1" timeout 20 vmtwin "$2" vm1 2>&1) || code=$?
	grep -qiE -- "$3" <<<"$out" && return
	echo "exit code $code, and no '$3' in: $out"
	[[ $code -le 2 && -n $out ]] || return "$no_answer"
	return 1
}
soon_tells() { wait_for 120 tells "$@" >/dev/null || tells "$@"; }
lost() { on "$(other "$1")" timeout 300 vmtwin lost "$@"; } # HOST OPTION...
dies() { lab power-cut "$lab_name" "$1"; }
returns() { is_on "$1" || lab boot "$lab_name" "$1"; }
is_off() { not is_on "$1"; }

# From their next boot on.
hosts_wait_briefly() {
	local host
	for host in host1 host2; do
		on "$host" bash -c 'echo "start_alone_after_s = $1" >>/etc/vmtwin/vmtwind.conf && sync -f /etc/vmtwin' - $start_alone_s || return 1
	done
}

# A dies, B writes, B dies, A boots. Then A dies again, and B boots.
only_the_newest_starts() { # A PATTERN: what A says when it waits for good
	local old=$1 new reads
	new=$(other "$old")
	need "$old dies" dies "$old"
	need "$new goes on alone" wait_for 120 alone "$new"
	need "the VM writes there" goes_on 20 150
	reads=$(founds)
	need "$new dies" dies "$new"
	need "$old boots" returns "$old"
	need "it waits" soon_tells "$old" status "$2.*vmtwin lost $new"
	outlast $((2 * start_alone_s * 1000))
	check "it still does" tells "$old" status "$2.*vmtwin lost $new"
	check "the VM has not started on the old copy" test "$(founds)" = "$reads"
	check "lost says what that would cost" says 0 "vm1: is forced .* may lose all that $new has" lost "$new" --dry-run
	need "$old dies again" dies "$old"
	need "$new boots" returns "$new"
	need "the VM starts there by itself" read_back $((reads + 1)) 180
	check "$(verdict)" nothing_lost
}
