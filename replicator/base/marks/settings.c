// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/marks/settings.h"

#include "base/text/json_read.h"

const char *const settings_paths[] = {VT_ALERT_CONF, VT_BACKUP_CONF, VT_BACKUP_PASSWORD};

unsigned settings_conflicts(void)
{
	unsigned conflicts = 0;
	struct json_object *record = vt_json_load(SETTINGS_DIR "/" SETTINGS_RECORD);
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++)
		if (vt_json_get_bool(vt_json_get(record, settings_paths[f]), "conflict"))
			conflicts |= 1u << f;
	json_object_put(record);
	return conflicts;
}
