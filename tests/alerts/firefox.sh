# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # variables of run
# The console's support archive is saved by Firefox, under Cockpit's own content security policy. Sourced by run.

# The page gets one more script, which starts the job as its button does.
console_that_downloads() {
	local page=/usr/share/cockpit/vmtwin
	mkdir -p "$page" && cp console/*.{js,html,css} console/manifest.json "$page" && cp "$vmtwin" /usr/sbin/vmtwin || return 1
	sed -i 's|</head>|<script type="module" src="click.js"></script>&|' "$page/index.html"
	echo 'import { startJob } from "./jobs.js"; startJob("", ["support", "vm1", "--local", "--output", "-"], { download: "vm1.tar.gz" });' >"$page/click.js"
}

archive_is_saved() {
	wait_for 400 eval "tar -tzf $work/saved/vm1.tar.gz | grep unit.conf" || { ls "$work/saved"; tail "$work"/{firefox,cockpit}.log; false; }
}

test_firefox() {
	command -v firefox-esr >/dev/null || { skip "firefox-esr is missing; packaging/deps check installs it"; return; }
	installed cockpit || return
	check "a unit" has_unit
	check "the console" console_that_downloads
	export HOME=$work
	mkdir "$work/profile" "$work/saved"
	printf 'user_pref(%s);\n' '"browser.download.folderList", 2' "\"browser.download.dir\", \"$work/saved\"" >"$work/profile/user.js"
	/usr/lib/cockpit/cockpit-ws --no-tls --address 127.0.0.1 --port 9090 --local-session /usr/bin/cockpit-bridge >"$work/cockpit.log" 2>&1 &
	wait_for 60 listens 9090 || { fail "Cockpit does not start" "$(cat "$work/cockpit.log")"; return; }
	check "Cockpit sends its policy" grep -i "^content-security-policy:.*default-src 'self'" <(curl -sD- -o /dev/null http://127.0.0.1:9090/vmtwin)
	firefox-esr --headless --profile "$work/profile" http://127.0.0.1:9090/vmtwin >"$work/firefox.log" 2>&1 &
	check "the archive is saved" archive_is_saved
}
