# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # session.sh's; pictures is for topics
# The console in a real browser, on the pair's network. tests/console/browser.js has the steps.

readonly pictures=$build/console-pictures/${VT_RELEASE:-}

# It ends with the topic, when its input does.
browser_start() {
	rm -f "$lab_dir"/page.{in,out}
	mkdir -p "$pictures" && mkfifo "$lab_dir"/page.{in,out} || return 1
	VT_BUILD=$build VT_RESOLVE="MAP host1 $network.1, MAP host2 $network.2, MAP * ~NOTFOUND" \
		node "$repo/tests/console/browser.js" <"$lab_dir/page.in" >"$lab_dir/page.out" 2>"$lab_dir/page.err" &
	exec {page_in}>"$lab_dir/page.in" {page_out}<"$lab_dir/page.out"
}

page() { # STEP WORD...
	local IFS=$'\t' answer
	echo "$*" >&"$page_in"
	read -r -u "$page_out" answer || { cat "$lab_dir/page.err"; return 1; }
	echo "${answer#ok }"
	[[ $answer = ok* ]]
}

page_login() { page login "https://$1:9090/vmtwin" "$2" "$password"; } # HOST ACCOUNT
looks_well() { check "$1: axe finds nothing serious, and nothing sticks out" page looks "$pictures/$1"; } # NAME

# Runs what the open dialog asks about, and closes it.
dialog_runs() { # COMMAND [OUTPUT]: it shows that command first
	local said
	[ "$(page text '#command')" = "$1" ] || { page text '#command'; return 1; }
	said=$(page run) && page close || return 1
	echo "$said"
	[[ $said = *" Done "*"${2:-}"* ]]
}
clicks() { # BUTTON COMMAND [OUTPUT]
	page ask "$1" && dialog_runs "${@:2}"
}
