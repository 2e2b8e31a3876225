// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/link/neighbours.h"

#include <fcntl.h>
#include <unistd.h>

#include "base/os/clock.h"

#define ANNOUNCE_INTERVAL_NS (100 * VT_NS_PER_MS)
/* Longer than a commit takes behind a full queue. */
#define LASTS_NS (500 * VT_NS_PER_MS)

struct last_flush {
	uint64_t who, ns;
};

/*
 * Reads the shared file, and then records our own flush if `flushes` is true. In the other order, a
 * unit that flushes during its bulk transfer would only ever find its own entry.
 */
static void exchange(struct neighbours *n, uint64_t now_ns, bool flushes)
{
	struct last_flush last;
	if (!n->file)
		return;
	int fd = open(n->file, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (fd < 0)
		return;
	if (pread(fd, &last, sizeof last, 0) == sizeof last && last.who != n->self &&
	    last.ns < now_ns + ANNOUNCE_INTERVAL_NS)
		n->heard_ns = last.ns;
	if (flushes)
		(void)!pwrite(fd, &(struct last_flush){n->self, now_ns}, sizeof last, 0);
	close(fd);
}

void neighbours_announce_flush(struct neighbours *n, uint64_t now_ns)
{
	if (now_ns - n->announced_ns < ANNOUNCE_INTERVAL_NS)
		return;
	n->announced_ns = now_ns;
	exchange(n, now_ns, true);
}

bool neighbours_are_committing(struct neighbours *n, uint64_t now_ns)
{
	exchange(n, now_ns, false);
	return now_ns < n->heard_ns + LASTS_NS;
}
