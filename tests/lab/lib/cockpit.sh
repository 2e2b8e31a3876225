# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # sourced after lib/test.sh
# Cockpit's web server runs on this machine, and its session on a host of the lab, mostly without a login. So it listens on loopback only, and
# answers only below a random path.

cockpit_listens() { ss -Hltnp | grep -q "pid=$cockpit_pid,"; }

# Cockpit ends a session that has had no page open for 15 s, and this one cannot begin again. It ends with Cockpit.
cockpit_hold() { # PORT
	exec <>"/dev/tcp/127.0.0.1/$1"
	printf '%s\r\n' "GET $cockpit_root/cockpit/socket HTTP/1.1" "Host: 127.0.0.1:$1" "Origin: http://127.0.0.1:$1" "Upgrade: websocket" \
		"Connection: Upgrade" "Sec-WebSocket-Key: $(head -c 16 /dev/urandom | base64)" "Sec-WebSocket-Version: 13" "" >&0
	exec cat >/dev/null
}

# Sets cockpit_pid, and cockpit_root to that path. DIR/session begins a session, by running COMMAND on a host.
cockpit_start() { # DIR PORT "HOST COMMAND" [OPTION...]
	cockpit_root=/$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')
	mkdir -p "$1/cockpit"
	printf '[WebService]\nUrlRoot=%s/\n[Basic]\nCommand=%s\n' "$cockpit_root" "$1/session" >"$1/cockpit/cockpit.conf"
	printf '#!/bin/bash\nexec %q run %q %s\n' "$test_home/lab" "$lab_name" "$3" >"$1/session"
	chmod +x "$1/session"
	XDG_CONFIG_DIRS=$1 /usr/lib/cockpit/cockpit-ws --no-tls --address 127.0.0.1 --port "$2" "${@:4}" >"$1/cockpit.log" 2>&1 </dev/null &
	cockpit_pid=$!
	wait_for 30 cockpit_listens
}

# Without a login. The session is root's, unless COMMAND changes the account.
cockpit_serve() { # DIR PORT HOST [COMMAND...]
	cockpit_start "$1" "$2" "${*:3} cockpit-bridge" --local-session "$1/session" || return 1
	cockpit_hold "$2" &
}

# The host's accounts sign in, through its PAM.
cockpit_serve_with_login() { cockpit_start "$1" "$2" "$3 /usr/lib/cockpit/cockpit-session localhost"; } # DIR PORT HOST
