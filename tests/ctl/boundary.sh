# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Who may answer for vmtwind, who may ask it, and over which workers this release may be installed. Sourced by run.sh.

as_stranger=(setpriv --reuid 1234 --regid 1234 --clear-groups)

# mock [WHO...]: something that answers all, run by WHO
mock() {
	rm -rf "$replay_dir" && mkdir -m 777 "$replay_dir"
	printf 'rc=0\nstate=done\nnodes=h1 h2\nself=h1\nneed_ms=0\nrole=primary\nfailed=0\nunits=0\n' |
		tee "$replay_dir"/{fence,fence-ready,fence-status,monitor,status,start,stop,promote,explain} >/dev/null
	coproc MOCK { exec "$@" "$build/tests/ctl-replay" "$replay_dir"; }
	holders+=("$MOCK_PID")
	read -r -t 10 _ <&"${MOCK[0]}" || { fail "ctl-replay does not start as $*"; return 1; }
}
end_mock() { kill "$MOCK_PID" && wait "$MOCK_PID" 2>/dev/null; }

# quick CODE TEXT COMMAND...: as expect, and within a second
quick() {
	local begun took
	begun=$(date +%s%3N)
	expect "$@"
	took=$(($(date +%s%3N) - begun))
	if [ $took -le 1000 ]; then pass; else fail "$3 ${*:4}: took $took ms"; fi
}

agent() { # AGENT ACTION
	env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=vm1 OCF_RESKEY_CRM_meta_timeout=2000 OCF_RESKEY_CRM_meta_interval=0 \
		OCF_RESKEY_unit=vm1 "$build/ra/$1" "$2"
}

# A server that is not root's is asked nothing, even if its socket is in the right place.
test_false_vmtwind() {
	local not_asked="user 1234, who is not root, answers in its place"
	mkdir -m 700 /run/vmtwin
	mock "${as_stranger[@]}" --inh-caps +dac_override --ambient-caps +dac_override || return
	mount -t tmpfs none /etc || { skip "no mounts"; return; }
	mkdir -p /etc/vmtwin/units
	printf 'directory = /srv/vm1\nhosts = host1, host2\n' >/etc/vmtwin/units/vm1.conf
	quick 3 "$not_asked" "$vmtwin" status
	quick 3 "$not_asked" "$vmtwin" explain vm1
	quick 3 "$not_asked" "$vmtwin" force-primary vm1 --yes
	quick 1 "$not_asked" "$build/fence_vmtwin" --action status --plug h2
	# these say it as soon, but go on waiting for the right one, which may be about to start again
	expect 1 "off of h2 has started: vmtwind does not run, and process" "$build/fence_vmtwin" --action off --plug h2 --wait-timeout 1
	expect 1 "$not_asked" agent mirror promote
	same "it was asked nothing" "" "$(cat "$replay_dir/log" 2>/dev/null)"
	end_mock
	umount /etc
}

# Its socket is in a directory of root's alone.
test_strangers() {
	mkdir -p /run/vmtwin && chmod 777 /run/vmtwin
	mock || return
	same "the directory of sockets" "700 0" "$(stat -c '%a %u' /run/vmtwin)"
	expect 3 "run this as root" "${as_stranger[@]}" "$build/tests/ctl-call" cmd=status
	quick 0 rc=0 "$build/tests/ctl-call" cmd=status
	end_mock
	rmdir /run/vmtwin
}

# The workers before 0.5.0 have the same lock as today's, but their program names no guard. Nor does sleep.
test_may_install() {
	local old
	expect 0 "" packaging/may-install
	new_vm
	create --host h1 >/dev/null
	mkdir -p /run/vmtwin
	"$build/vmtwin-worker" --conf-dir "$units" --log-dir "$work" vm1 2>"$work/said" &
	holders+=($!)
	check "a worker of this release runs" wait_for 30 test -S /run/vmtwin/vm1.ask
	check "it is no obstacle" says_nothing packaging/may-install upgrade
	# shellcheck disable=SC2016 # expanded there
	flock --no-fork /run/vmtwin/old.pid sh -c 'echo $$ >/run/vmtwin/old.pid && exec sleep 300' &
	old=$!
	holders+=("$old")
	wait_for 30 test -s /run/vmtwin/old.pid
	refused 1 $'these units run in workers older than release 0.5.0: old\n' packaging/may-install upgrade
	expect 1 "Upgrade both hosts to 0.5.0 first, and restart the workers" packaging/may-install 2
	expect 1 "Or stop the units" packaging/may-install
	check "dpkg may take an upgrade back" packaging/may-install abort-upgrade
	check "... and fill another tree" env DPKG_ROOT="$work" packaging/may-install install
	kill "$old" && wait "$old"
	check "the file of an ended worker is no obstacle" says_nothing packaging/may-install upgrade
	umount -l "$vm_dir" 2>/dev/null
}

# dumps READY COMMAND...: is there a core dump when it is aborted, once the file READY is there?
dumps() {
	(cd "$work/dump" && ulimit -c unlimited && perl -e '($ready, @command) = @ARGV; $pid = fork;
		if (!$pid) { exec @command; exit 1 }
		for (1..100) { last if -e $ready; select undef, undef, undef, 0.1 }
		kill "ABRT", $pid; waitpid $pid, 0; print $? & 128 ? "yes" : "no", " by signal ", $? & 127' "$@")
}

# The keys of the data link and what the guest wrote stay in memory.
test_no_dump() {
	new_vm
	create --host h1 >/dev/null
	mkdir -p "$work/dump" /run/vmtwin
	[ "$(dumps / sleep 60)" = "yes by signal 6" ] || { skip "this machine makes no core dumps"; return; }
	same "a worker leaves no core dump" "no by signal 6" \
		"$(dumps /run/vmtwin/vm1.ask "$build/vmtwin-worker" --conf-dir "$units" --log-dir "$work/dump" vm1 2>"$work/dump/said")"
	umount -l "$vm_dir" 2>/dev/null
	rm -r "$work/dump"
}
