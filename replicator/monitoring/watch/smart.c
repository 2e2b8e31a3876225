// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/watch/smart.h"

#include <json-c/linkhash.h>
#include <string.h>

#define NVME_TEMPERATURE 0x02 /* the bit of its critical warnings */

#define PASSED "passed"
#define PLUGGABLE "passed, on USB"
#define FAILED "failed"
#define HOT "hot"
#define SILENT "silent"

struct json_object *smart_begin(const struct json_object *before)
{
	struct json_object *memory = vt_json_begin();
	if (!before)
		return memory;
	json_object_object_foreach(before, drive,
				   verdict) if (strcmp(vt_json_as_text(verdict), PLUGGABLE) != 0)
	    vt_json_text(memory, drive, SILENT);
	return memory;
}

void smart_take(struct json_object *memory, const char *drive, const struct json_object *health,
		bool pluggable)
{
	const struct json_object *status = vt_json_get(health, "smart_status");
	if (!vt_json_get(status, "passed"))
		return;
	if (vt_json_get_bool(status, "passed"))
		vt_json_text(memory, drive, pluggable ? PLUGGABLE : PASSED);
	else if (vt_json_get_number(vt_json_get(status, "nvme"), "value") == NVME_TEMPERATURE)
		vt_json_text(memory, drive, HOT);
	else
		vt_json_text(memory, drive, FAILED);
}

static void describe(const struct json_object *memory, const char *wanted, const char *words,
		     char *out, size_t cap)
{
	bool first = true;
	json_object_object_foreach(memory, drive, verdict)
	{
		size_t len = strlen(out);
		if (strcmp(vt_json_as_text(verdict), wanted) != 0)
			continue;
		if (first)
			snprintf(out + len, cap - len, "%s%s %s", len ? "; " : "", words, drive);
		else
			snprintf(out + len, cap - len, " %s", drive);
		first = false;
	}
}

void smart_describe(const struct json_object *memory, char *out, size_t cap)
{
	if (!memory)
		return;
	describe(memory, FAILED, "SMART expects the failure of", out, cap);
	describe(memory, SILENT, "SMART no longer gets an answer from", out, cap);
	describe(memory, HOT, "SMART warns of the temperature of", out, cap);
}
