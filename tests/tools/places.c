// SPDX-License-Identifier: GPL-2.0-or-later
/* Where the resources of the CIB in $CIB_file run: `places now`, or by the forecast, `places then`.
 */
#include <stdlib.h>

#include "base/text/xml.h"
#include "cluster/pacemaker/ask.h"
#include "cluster/pacemaker/forecast.h"

static int print(const struct pacemaker_state *v)
{
	for (unsigned i = 0; v && i < v->resources; i++) {
		const struct pacemaker_resource *r = &v->resource[i];
		if (r->node[0])
			printf("%s %s%s\n", r->id, r->node, r->promoted ? " promoted" : "");
	}
	return v ? 0 : 1;
}

int main(int argc, char **argv)
{
	const char *file = getenv("CIB_file");
	if (argc != 2 || !file)
		return 2;
	xmlDoc *cib = strcmp(argv[1], "then") == 0 ? xmlReadFile(file, NULL, 0) : NULL;
	struct forecast *plan = NULL;
	struct pacemaker_state *now = NULL;
	if (cib)
		plan = forecast_of(cib, NULL);
	else
		now = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, NULL);
	int code = print(plan ? &plan->then : now);
	free(now);
	free(plan);
	xmlFreeDoc(cib);
	return code;
}
