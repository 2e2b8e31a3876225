# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # sourced by the topics about the console, after test.sh
# The console of a host of the lab, in Chromium. Pictures are in build/console-pictures.

if [ ! -x /usr/lib/cockpit/cockpit-ws ] || [ ! -e "$build/npm/installed" ]; then
	skip "this needs packaging/deps console, and make build/npm/installed"
	exit 0
fi
# shellcheck source=SCRIPTDIR/cockpit.sh
. "$test_home/lib/cockpit.sh"
# shellcheck source=SCRIPTDIR/../../machines/lib/page.sh
. "$repo/tests/machines/lib/page.sh"
readonly network=127.0.0 # so host1 is this machine, for the browser
# Labs that run side by side have different networks.
port=${VT_PORT:-$((19000 + $(sed -n 's/^lab_net=//p' "$lab_dir/conf")))}

leave() { [ -z "${cockpit_pid:-}" ] || { kill "$cockpit_pid" && wait "$cockpit_pid"; }; }
trap leave EXIT
serve_by() { # FUNCTION WORD...: sets console_url
	leave
	"$1" "$lab_dir" "$port" "${@:2}" || { fail "Cockpit starts" "$(cat "$lab_dir/cockpit.log")"; exit 1; }
	console_url=http://host1:$port$cockpit_root/vmtwin
}
serve_with_login() { serve_by cockpit_serve_with_login "$1"; } # HOST
visit() { # HOST [COMMAND...]
	serve_by cockpit_serve "$@"
	need "the console of $1" page visit "$console_url"
}
