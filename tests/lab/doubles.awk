# SPDX-License-Identifier: GPL-2.0-or-later
# Prints the moments at which two hosts could acknowledge writes, from the file "writers" of tests/tools/follow.c.
#
# Two answers can't be had at one moment. But a host that may acknowledge before and after the other one was found to, and says that it
# has since the same time, could do so at that moment too. A host that was silent for long in between has hung, which proves nothing.

BEGIN { silence_ms = pace_ms + 5000 }
$4 == "-" { delete span_of[$1]; next }
{
	span = $1 in span_of ? span_of[$1] : 0
	if (!span || since[span] != $4 || $3 - to[span] > silence_ms) {
		span = span_of[$1] = ++spans
		owner[span] = $1; since[span] = $4; from[span] = $3
	}
	to[span] = $2
	host[++answers] = $1; asked[answers] = $2; answered[answers] = $3
}
END {
	for (span = 1; span <= spans; span++)
		for (i = 1; i <= answers; i++)
			if (host[i] != owner[span] && from[span] < asked[i] && answered[i] < to[span])
				print "two hosts at once: " host[i] " beside " owner[span] ", " asked[i] " ms after the machine's boot"
}
