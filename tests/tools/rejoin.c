// SPDX-License-Identifier: GPL-2.0-or-later
/* Joins the errands' group again at once after leaving it, as a job does between two errands. */
#include <stdio.h>

#include "cluster/errand/group.h"

#define ROUNDS 200
#define JOIN_MS 5000

int main(void)
{
	for (int round = 1; round <= ROUNDS; round++) {
		struct errand_group group = {};
		struct vt_fail fail = {};
		/* The first event is the join itself, when it has gone round the ring. */
		if (errand_group_join(&group, &fail) < 0 ||
		    errand_group_listen(&group, JOIN_MS, &fail) < 0) {
			fprintf(stderr, "rejoin: round %d: %s\n", round, fail.text);
			return 1;
		}
		errand_group_leave(&group);
	}
	return 0;
}
