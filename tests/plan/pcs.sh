# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# pcs takes longer to start than to do its work, and this suite types hundreds of its commands. So one interpreter loads its modules
# and runs the installed /usr/sbin/pcs, each time in a process of its own. Sourced by run.sh.

readonly pcs_loaded='
import gc, importlib.metadata, os, pkgutil, runpy, sys
import pcs.app
gc.freeze() # or each child copies all of it
asked = open(0, newline="", closefd=False)
while size := asked.readline():
	words = [asked.read(int(asked.readline())) for _ in range(int(size))]
	child = os.fork()
	if child == 0:
		said = os.open(words[0], os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
		os.dup2(os.open("/dev/null", os.O_RDONLY), 0)
		os.dup2(said, 1)
		os.dup2(said, 2)
		sys.argv = ["/usr/sbin/pcs"] + words[1:]
		runpy.run_path(sys.argv[0], run_name="__main__")
		sys.exit(0)
	print(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), flush=True)
'
coproc PCS { exec /usr/bin/python3 -Es -c "$pcs_loaded"; }
exec {pcs_asked}>&"${PCS[1]}" {pcs_answers}<&"${PCS[0]}"

pcs() {
	local word rc
	{
		echo $(($# + 1))
		for word in "$work/pcs-said" "$@"; do printf '%d\n%s' ${#word} "$word"; done
	} >&"$pcs_asked"
	read -r rc <&"$pcs_answers" || rc=1
	cat "$work/pcs-said"
	return "$rc"
}
