// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/note.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/pacemaker/tools.h"

int pacemaker_note(const char *name, bool holds, int limit_ms)
{
	const struct pacemaker_call call = {.argv = ARGV(ATTRD_UPDATER, "--private", "--name", name,
							 "--update", holds ? "yes" : "no"),
					    .limit_ms = limit_ms};
	return pacemaker_run(&call, NULL);
}

int pacemaker_has_note(const char *host, const char *name, int limit_ms)
{
	char *said = NULL;
	const struct pacemaker_call call = {.argv = ARGV(ATTRD_UPDATER, "--query", "--name", name,
							 "--node", host),
					    .limit_ms = limit_ms,
					    .output = &said};
	int rc = pacemaker_run(&call, NULL);
	bool holds = said && strstr(said, "value=\"yes\"");
	free(said);
	return rc == 0 || rc == PACEMAKER_REFUSED ? holds : rc;
}
