# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Who may do what in the console: Cockpit's own sign-in, with the accounts, PAM and sudo of a host.

# shellcheck source=SCRIPTDIR/lib/console.sh
. "$test_home/lib/console.sh"

password=$(od -An -N12 -tx1 /dev/urandom | tr -d ' ')
host=$(vm_host)
can_only_look() { # WHO
	check "$1 sees the state" page sees .headline '^Safe$'
	check "... and is told how to get more" page sees .live 'only look.*administrative access'
	check "... has no button on the overview" says 0 '^0$' page count 'main button'
	check "... sees the VM's hardware" eval 'page open vm1 && page sees li "Disk vda"'
	check "... has no button there either" says 0 '^0$' page count 'main button'
	check "... and no log" page sees .card 'LogThis needs administrative access'
	for access in require try; do
		check "... and the bridge stops nothing ($access)" says 0 '^refused' page spawn "$access" /usr/sbin/vmtwin stop vm1
	done
}

need "two accounts, of which one may use sudo" on "$host" bash -c 'useradd -m -b /srv -G sudo operator1 && useradd -m -b /srv viewer1 && chpasswd' \
	<<<"operator1:$password"$'\n'"viewer1:$password"
need "vmtwin-watch" watch_begins
browser_start
serve_with_login "$host"

check "the page itself needs a sign-in" says 0 '^401$' curl -s --noproxy '*' -o /dev/null -w '%{http_code}\n' "http://127.0.0.1:$port$cockpit_root/cockpit/@localhost/vmtwin/main.js"
check "a wrong password is refused" says 0 'Wrong user name or password' page refused "$console_url" operator1 wrong

need "an account without sudo signs in, and asks for administrative access" page login "$console_url" viewer1 "$password"
can_only_look "it"
looks_well only-looking

need "an administrator signs in with limited access" page login "$console_url" operator1 "$password" none
can_only_look "the administrator"
check "the VM runs on" vm_runs_on "$host"
need "administrative access is turned on" page elevate "$password"
check "the page gets its buttons, without a reload" clicks "Verify: vm1" "vmtwin verify vm1" same
check "no error in the page" page unharmed
