# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Jobs, agents and daemons recommend commands in states that need a cluster, so advice.sh cannot run them. Of every command in any message
# this checks that the program has it, with its long options. Sourced by run.sh.

# A line for each: PROGRAM COMMAND [--OPTION]
recommended_words() {
	find replicator ra stonith crm-config -name '*.[ch]' -exec tests/ctl/recommended {} + | cut -f2 |
		perl -ne 'while (/(?:^|(?<!marked): |&& |\| )((?:vmtwin|vmtwin-config|virsh) [a-z][-a-z]+)(?![-a-z%])([^;,:&|()\n]*)/g) {
			my ($command, $rest) = ($1, $2);
			print "$command $_\n" for "", grep { $_ ne "--help" } $rest =~ / (--[a-z][-a-z]+)/g;
		}' | sort -u
}

has_words() { # PROGRAM COMMAND [OPTION]
	local help
	help=$(PATH=$build:$PATH LIBVIRT_DEFAULT_URI=test:///default "$1" "$2" --help 2>&1) && grep -qE -- "${3:-$2}([^-a-z]|$)" <<<"$help"
}

test_spelling() {
	local words count=0
	while read -ra words; do
		count=$((count + 1))
		if has_words "${words[@]}" </dev/null; then pass; else fail "a message recommends '${words[*]}', which its help does not know"; fi
	done < <(recommended_words)
	check "the messages were found" test $count -gt 50
	check "a wrong command is noticed" not has_words vmtwin standup
	check "a wrong option is noticed" not has_words vmtwin move --can
}
