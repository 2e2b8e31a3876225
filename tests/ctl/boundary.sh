# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Who may answer for vmtwind, who may ask it, and releases that know another socket. Sourced by run.sh.

as_stranger=(setpriv --reuid 1234 --regid 1234 --clear-groups)

# mock WHO... -- ARGUMENT...: something that answers all, run by WHO
mock() {
	local who=()
	while [ "$1" != -- ]; do who+=("$1"); shift; done
	shift
	rm -rf "$replay_dir" && mkdir -m 777 "$replay_dir"
	printf 'rc=0\nstate=done\nnodes=h1 h2\nself=h1\nneed_ms=0\nrole=primary\nfailed=0\nunits=0\n' |
		tee "$replay_dir"/{fence,fence-ready,fence-status,monitor,status,start,stop,promote,explain} >/dev/null
	coproc MOCK { exec "${who[@]}" "$build/tests/ctl-replay" "$replay_dir" "$@"; }
	holders+=("$MOCK_PID")
	read -r -t 10 _ <&"${MOCK[0]}" || { fail "ctl-replay does not start as ${who[*]}"; return 1; }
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

# While vmtwind is away, any account can take the name of the socket that older releases use.
test_false_vmtwind() {
	local not_asked="user 1234, who is not root, answers in its place"
	mock "${as_stranger[@]}" -- old || return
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

# Its socket is in a directory of root's alone, and the old one is of no use to others.
descriptors_of() { find "/proc/$1/fd" -mindepth 1 | wc -l; }
has_descriptors() { [ "$(descriptors_of "$1")" = "$2" ]; } # PID COUNT
test_strangers() {
	local fds
	mkdir -p /run/vmtwin && chmod 777 /run/vmtwin
	mock -- || return
	same "the directory of sockets" "700 0" "$(stat -c '%a %u' /run/vmtwin)"
	expect 3 "run this as root" "${as_stranger[@]}" "$build/tests/ctl-call" cmd=status
	fds=$(descriptors_of "$MOCK_PID")
	if command -v python3 >/dev/null; then
		python3 -c 'import os, socket, time
os.setuid(1234)
all = [socket.socket(socket.AF_UNIX) for _ in range(300)]
for s in all:
	s.connect(b"\0vmtwind".ljust(108, b"\0"))
print("connected", flush=True)
time.sleep(300)' >"$work/strangers" &
		holders+=($!)
		wait_for 60 test -s "$work/strangers"
		same "300 connections of a stranger" connected "$(cat "$work/strangers")"
		quick 0 rc=0 "$build/tests/ctl-call" cmd=status
		check "... are none" wait_for 20 has_descriptors "$MOCK_PID" "$fds"
		rm /run/vmtwin/vmtwind.ctl
		quick 0 rc=0 "$build/tests/ctl-call" cmd=status
	fi
	end_mock
	rmdir /run/vmtwin
}

# Each connection of an older release has a socket that any account can send to.
test_strangers_message() {
	command -v python3 >/dev/null || { skip "no python3"; return; }
	mock -- old || return
	same "a request of root's is answered" "rc=0" "$(timeout 20 python3 -c 'import os, socket, struct, sys
def name(text):
	return (b"\0" + text).ljust(108, b"\0")
def request(text):
	return struct.pack("<i4xi4x", 1, 16 + len(text)) + text
root = socket.socket(socket.AF_UNIX)
root.connect(name(b"vmtwind"))
root.send(struct.pack("<i4xi4xI4x", -1, 24, 12288)) # as libqb greets
welcome = root.recv(40 + 3 * 4096, socket.MSG_WAITALL)
base = welcome[40 + 4096:40 + 2 * 4096].split(b"\0")[0]
if os.fork() == 0:
	os.setuid(1234)
	stranger = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
	stranger.sendto(request(b"cmd\0fence\0"), name(base + b"-request"))
	os._exit(0)
if os.wait()[1] != 0:
	sys.exit("the stranger could not send")
own = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
own.bind(name(base + b"-response"))
own.connect(name(base + b"-request"))
own.send(request(b"cmd\0monitor\0"))
print(own.recv(12288)[24:].split(b"\0")[:2] == [b"rc", b"0"] and "rc=0")' 2>&1)"
	same "... and a stranger's is not heard" "cmd=monitor " "$(cat "$replay_dir/log")"
	end_mock
}

# An upgrade: a command of this release and a vmtwind of before, and the other way round.
test_releases() {
	mock -- old || return
	expect 0 role=primary "$build/tests/ctl-call" cmd=monitor unit=vm1
	end_mock
	mock -- || return
	expect 0 role=primary "$build/tests/ctl-call" cmd=monitor unit=vm1
	expect 0 role=primary "$build/tests/ctl-call" --old cmd=monitor unit=vm1
	end_mock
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
