# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # session.sh's
# README's first cluster, typed as it stands there.

readonly password=Twin-of-a-host

# "STEP HOST COMMAND" for each line of README's steps, or of another page that is written so; HOST is both, host1 or host2.
readme_steps() { # [PAGE]
	awk '/^\*\*[0-9]\. / { step = substr($0, 3, 1); host = $0 ~ /\(both/ ? "both" : $0 ~ /\(host2/ ? "host2" : "host1" }
		/^## |^\*\*[0-9]\. Try it/ { step = 0 }
		/^    / && step && step <= 6 { sub(/^ +/, ""); where = / # both/ ? "both" : / # host2$/ ? "host2" : host
			sub(/   +#.*/, ""); sub(/ +# both.*/, ""); print step, where, $0 }' "${1:-$repo/README.md}"
}
# "SECTION BLOCK LINE" for each command of a page.
blocks() { # PAGE
	awk '/^###? |^\*\*[0-9]\. / { section = tolower($0); sub(/^[^a-z]*/, "", section); sub(/\*\*.*/, "", section); gsub(/[^a-z]+/, "_", section); block = 0 }
		/^    / { block += !inside; inside = 1; sub(/^ +/, ""); print section, block, $0; next }
		{ inside = 0 }' "$1"
}
# The same for the sections that PATTERN matches. In place of none it prints a command that fails.
blocks_of() { blocks "$repo/$1" | grep -E "^($2) " || echo "none 1 no-such-section"; } # PAGE PATTERN
lines_of() { blocks_of "$1" "$2 ${3:-1}" | cut -d' ' -f3-; }                            # PAGE SECTION [BLOCK]

hosts_of() { [ "$1" = both ] && echo host1 host2 || echo "$1"; }

# What a user puts in the place of README's words: these BMCs. Recommendations are off in a machine
# (tree.sh), so the package's own are named, and those of libvirt that its default network needs.
own_words() { # [HOST]
	sed -e "s/ \.\/vmtwin_\*\.deb\$/& $(product_names "$(release_of "${1:-host1}")" Recommends) $default_network_packages/" \
		-e "s/ip=10.0.0.10\(.\) /ip=$network.10\1 cipher=3 /" -e "s/password=\.\.\./password='$bmc_password'/" \
		-e 's/^2 both vmtwin setup .*/& --bmc-option cipher=3/'
}

# What a user answers when asked.
answers() { # COMMAND
	case $1 in
	passwd* | *"host auth"*) printf '%s\n%s\n' "$password" "$password" ;;
	apt-get*) yes ;;
	esac
}

# The longest is the installation: a quarter of an hour on a busy machine.
type_line() { # HOST COMMAND
	[[ $2 != "vmtwin setup"* || $2 = *--yes* ]] || { setup_dialogue "$@"; return; }
	answers "$2" | timeout 2400 bash -c '. "$1/lib/session.sh"; host "$2" "$3"' - "$machines_home" "$1" "$2"
}

# type_step STEP HOSTS LINE: on both hosts side by side, as somebody with two terminals does.
type_step() {
	local host pids='' pid rc=0
	for host in $(hosts_of "$2"); do
		check "$1, $host: $3" type_line "$host" "$3" &
		pids="$pids $!"
	done
	for pid in $pids; do wait "$pid" || rc=1; done
	return $rc
}
