// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/versions.h"

#include <string.h>

#include "base/text/advice.h"
#include "base/text/wrap.h"

static struct vt_host_versions host_versions(const struct status_list *list, int host)
{
	struct vt_host_versions found = {.name = list->host[host].name,
					 .outside = list->host[host].shut_out};
	if (list->facts)
		found.versions = vt_versions_take(list->facts, host == 0 ? "" : "peer-");
	return found;
}

bool status_is_too_old(const struct status_list *list, int host)
{
	const struct vt_host_versions joiner = host_versions(list, host);
	const struct vt_host_versions leader = host_versions(list, !host);
	return vt_versions_refused(&joiner.versions, &leader.versions);
}

void status_blame_version(const struct status_list *list, struct vm_cause *cause)
{
	for (int i = 0; i < 2 && cause->absent; i++) {
		const char *host = list->host[i].name;
		if (strcmp(cause->absent->name, host) != 0 || !status_is_too_old(list, i))
			continue;
		vt_message(cause->text, sizeof cause->text, VT_TOO_OLD("%s"), host);
		cause->command[0] = '\0';
	}
}

bool status_versions_differ(const struct status_list *list, char text[VT_VERSIONS_TEXT])
{
	const struct vt_host_versions own = host_versions(list, 0);
	const struct vt_host_versions peer = host_versions(list, 1);
	return own.name[0] && peer.name[0] && vt_versions_compare(&own, &peer, text);
}

void status_print_versions(FILE *out, const struct status_list *list)
{
	char text[VT_VERSIONS_TEXT];
	size_t columns = vt_wrap_columns(out);
	if (!status_versions_differ(list, text))
		return;
	if (columns > 0)
		vt_wrap_print(out, text, 0, columns);
	else
		fprintf(out, "%s\n", text);
}
