// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/former.h"

#include <glib.h>
#include <inttypes.h>

#include "base/conf/digest.h"
#include "base/files/replace.h"
#include "base/process/spawn.h"
#include "base/files/stamp.h"
#include "base/marks/outcome.h"
#include "base/text/json_read.h"
#include "base/text/shell.h"
#include "vm/unit/dirs.h"

#define FORMAT 1
#define STAMP_TEXT 17

/* A sum, because the order of a directory's entries may change. */
static const char *stamp_of(const char *directory, char text[STAMP_TEXT])
{
	uint64_t sum = 0;
	FTS *fts = fts_open((char *const *)ARGV(directory), FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	for (const FTSENT *e; fts && (e = dir_walk(fts));)
		if (e->fts_info == FTS_F)
			sum += vt_stamp_file(0, e->fts_path);
	if (fts)
		fts_close(fts);
	snprintf(text, STAMP_TEXT, "%016" PRIx64, sum);
	return text;
}

static const char *file_of(const struct vt_unitconf *unit, char file[VT_HASH_MAX])
{
	vt_digest_text(unit->store, file);
	return file;
}

void former_record(const struct vt_unitconf *unit, bool is_old_copy)
{
	char file[VT_HASH_MAX], stamp[STAMP_TEXT];
	struct json_object *json = vt_json_begin();
	vt_json_number(json, "format", FORMAT);
	vt_json_text(json, "unit", unit->name);
	vt_json_text(json, "domain", unit->domain);
	vt_json_text(json, "directory", unit->directory);
	vt_json_text(json, "store", unit->store);
	if (is_old_copy)
		vt_json_text(json, "old_copy", stamp_of(unit->directory, stamp));
	vt_events_dir_make();
	dir_make(FORMER_DIR, 0700);
	vt_put_file(FORMER_DIR, file_of(unit, file), vt_json_line(json), 0600);
	json_object_put(json);
}

bool former_read(const char *file, struct vt_unitconf *unit, bool *is_old_copy)
{
	char stamp[STAMP_TEXT];
	struct json_object *json = vt_json_load(VT_WORD(FORMER_DIR "/%s", file));
	*unit = (struct vt_unitconf){};
	g_strlcpy(unit->name, vt_json_get_text(json, "unit"), sizeof unit->name);
	g_strlcpy(unit->domain, vt_json_get_text(json, "domain"), sizeof unit->domain);
	g_strlcpy(unit->directory, vt_json_get_text(json, "directory"), sizeof unit->directory);
	g_strlcpy(unit->store, vt_json_get_text(json, "store"), sizeof unit->store);
	bool valid = vt_json_get_number(json, "format") == FORMAT && unit->directory[0] == '/' &&
		     unit->store[0] == '/';
	*is_old_copy =
	    valid && vt_json_get(json, "old_copy") &&
	    strcmp(vt_json_get_text(json, "old_copy"), stamp_of(unit->directory, stamp)) == 0;
	json_object_put(json);
	return valid;
}

void former_forget(const struct vt_unitconf *unit)
{
	char file[VT_HASH_MAX];
	dir_unlink(FORMER_DIR, file_of(unit, file));
}
