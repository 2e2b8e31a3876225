// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/marks/site_down.h"

#include "base/files/flag.h"
#include "base/paths.h"

#define PATH VT_RUN_DIR "/site-down"

void vt_site_down_begin(void)
{
	vt_flag_raise(PATH);
}

bool vt_site_goes_down(void)
{
	return vt_flag_is_raised(PATH);
}
