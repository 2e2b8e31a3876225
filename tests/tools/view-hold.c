// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Keeps a view of one of dp-pair's stores until it is sent SIGTERM: view-hold RUN_DIR UNIT STORE
 * DIR Prints "open PID" with its server's, and at the end "lasted" or why not.
 */
#include <signal.h>
#include <stdio.h>

#include "backup/view/view.h"

int main(int argc, char **argv)
{
	static struct vt_unitconf unit;
	struct vt_fail fail = {.text = "lasted"};
	struct view v;
	sigset_t end;
	if (argc != 5) {
		fprintf(stderr, "usage: view-hold RUN_DIR UNIT STORE DIR\n");
		return 2;
	}
	snprintf(unit.name, sizeof unit.name, "%s", argv[2]);
	snprintf(unit.store, sizeof unit.store, "%s", argv[3]);
	sigemptyset(&end);
	sigaddset(&end, SIGTERM);
	sigprocmask(SIG_BLOCK, &end, NULL);
	const struct view_options wish = {.unit = &unit, .directory = argv[4], .run_dir = argv[1]};
	if (view_open(&v, &wish, &fail) == 0) {
		printf("open %d\n", (int)v.server);
		fflush(stdout);
		sigwaitinfo(&end, NULL);
		view_close(&v, &fail);
	}
	puts(fail.text);
	return fail.code != 0;
}
