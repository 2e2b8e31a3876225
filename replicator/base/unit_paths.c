// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/unit_paths.h"

#include <stdio.h>

const char *vt_unit_path(char out[PATH_MAX + 1], const char *dir, const char *unit,
			 const char *ending)
{
	snprintf(out, PATH_MAX + 1, "%s/%s.%s", dir, unit, ending);
	return out;
}
