# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034 # to be sourced, here and by the lab
# A real ntfy and a mail server on loopback, as targets of alerts.

readonly ntfy_url=http://127.0.0.1:8080/s3cret-topic
readonly to_ntfy='alert = apprise:ntfy://127.0.0.1:8080/s3cret-topic'
readonly to_smtp='alert = apprise:mailto://twin:s3cret@127.0.0.1:2525?from=twin@example.org&to=ops@example.org'

# Prints the path of ntfy's server, or else why the targets cannot be had. Debian 12 has no ntfy, but runs that of Debian 13.
find_targets() { # FOLDER-TO-UNPACK-INTO
	if ! command -v apprise >/dev/null || ! /usr/bin/python3 -c 'import aiosmtpd' 2>/dev/null; then
		echo "apprise or python3-aiosmtpd is missing; packaging/deps check installs them"
		return 1
	fi
	"${BASH_SOURCE[0]%/*}/unpack" "$1/ntfy" --trixie ntfy >/dev/null 2>&1 && echo "$1/ntfy/usr/bin/ntfy" && return
	echo "ntfy cannot be fetched from Debian 13"
	return 1
}
