// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/note.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/pacemaker/tools.h"

int pacemaker_set_note(const char *name, bool holds, int limit_ms)
{
	const struct pacemaker_call call = {.argv = ARGV(ATTRD_UPDATER, "--private", "--name", name,
							 "--update", holds ? "yes" : "no"),
					    .limit_ms = limit_ms};
	return pacemaker_run(&call, NULL);
}

int pacemaker_has_note(const char *host, const char *name, int limit_ms)
{
	char *output = NULL;
	const struct pacemaker_call call = {.argv = ARGV(ATTRD_UPDATER, "--query", "--name", name,
							 "--node", host),
					    .limit_ms = limit_ms,
					    .output = &output};
	int rc = pacemaker_run(&call, NULL);
	bool holds = output && strstr(output, "value=\"yes\"");
	free(output);
	return rc == 0 || rc == PACEMAKER_REFUSED ? holds : rc;
}
