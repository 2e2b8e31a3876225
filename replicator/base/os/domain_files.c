// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/os/domain_files.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/shell.h"

/* libvirt gives each element a line. In the file of a running domain, its state comes first. */
static void read_uuid(FILE *file, char out[VT_UUID_TEXT])
{
	char *line = NULL;
	size_t cap = 0;
	bool in_domain = false;
	while (!out[0] && getline(&line, &cap, file) > 0) {
		const char *element = line + strspn(line, " ");
		if (in_domain)
			sscanf(element, "<uuid>%36[0-9a-f-]", out);
		else
			in_domain = strncmp(element, "<domain ", strlen("<domain ")) == 0;
	}
	free(line);
}

const char *vt_domain_uuid_in(const char *dir, const char *name, char out[VT_UUID_TEXT])
{
	out[0] = '\0';
	if (strchr(name, '/'))
		return out;
	FILE *file = fopen(VT_WORD("%s/%s.xml", dir, name), "re");
	if (!file)
		return out;
	read_uuid(file, out);
	fclose(file);
	return out;
}

const char *vt_domain_uuid_here(const char *name, char out[VT_UUID_TEXT])
{
	if (vt_domain_uuid_in(VT_RUNNING_DIR, name, out)[0])
		return out;
	return vt_domain_uuid_in(VT_DEFINED_DIR, name, out);
}
