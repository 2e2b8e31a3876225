// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/errand/lack.h"

#include <stdio.h>
#include <string.h>

const char *const lack_tags[LACK_REASON] = {[LACK_NET_START] = "net-start",
					    [LACK_NET_AUTOSTART] = "net-autostart",
					    [LACK_TWIN] = "twin",
					    [LACK_WARNING] = "warning"};

void lack_print(enum lack_kind kind, const char *text)
{
	if (kind < LACK_REASON)
		printf("%s ", lack_tags[kind]);
	puts(text);
}

struct lack lack_decode(const char *line)
{
	for (enum lack_kind kind = 0; kind < LACK_REASON; kind++) {
		size_t len = strlen(lack_tags[kind]);
		if (strncmp(line, lack_tags[kind], len) == 0 && line[len] == ' ')
			return (struct lack){kind, line + len + 1};
	}
	return (struct lack){LACK_REASON, line};
}
