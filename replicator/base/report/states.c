// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/states.h"

#include <string.h>

const char *const vt_colour_names[] = {"green", "orange", "red", "unknown", NULL};
const char *const vt_mirror_names[] = {"",     "unknown", "STOP",  "WAIT",
				       "PRIM", "SECOND",  "ALONE", NULL};
const char *const vt_vm_names[] = {"",	       "?",	 "running", "starting",
				   "stopping", "paused", "off",	    NULL};

unsigned vt_name_index(const char *const *names, const char *word, unsigned unknown)
{
	for (unsigned i = 0; names[i]; i++)
		if (strcmp(word ? word : "", names[i]) == 0)
			return i;
	return unknown;
}

enum vt_colour vt_colour_of(const char *word)
{
	return vt_name_index(vt_colour_names, word, VT_UNKNOWN);
}

enum vt_mirror_state vt_mirror_of(const char *word)
{
	return vt_name_index(vt_mirror_names, word, VT_MIRROR_UNKNOWN);
}

bool vt_mirror_is_primary(enum vt_mirror_state state)
{
	return state == VT_MIRROR_PRIM || state == VT_MIRROR_ALONE;
}
