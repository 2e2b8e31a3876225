// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/history.h"

#include <glib.h>

#include "base/files/dir.h"
#include "base/text/shell.h"
#include "mirror/store/metafile.h"
#include "vm/unit/dirs.h"

/* The end of a unit renames its metadata (destroy.c). The names sort by time. */
static void read_last_kept(const char *store, struct core_durable *durable)
{
	g_autofree char *last = NULL;
	VT_DIR_EACH (entry, store)
		if (g_str_has_prefix(entry.name, "meta.old-") && g_strcmp0(entry.name, last) > 0) {
			g_free(last);
			last = g_strdup(entry.name);
		}
	if (last)
		metafile_peek(VT_WORD("%s/%s", store, last), durable);
}

struct unit_history unit_history_read(const char *directory, const char *store)
{
	struct unit_history history = {.files = UNIT_HAS_NO_FILES};
	const char *meta = VT_WORD("%s/meta", store);
	int data = dir_kind(VT_WORD("%s/data", store));
	if (data == DIR_FILLED)
		history.files = UNIT_FILES_IN_STORE;
	else if (data == DIR_ABSENT && dir_kind(directory) == DIR_FILLED)
		history.files = UNIT_FILES_OUTSIDE;
	else
		return history;
	if (data == DIR_ABSENT && dir_kind(meta) == DIR_ABSENT)
		read_last_kept(store, &history.durable);
	else
		metafile_peek(meta, &history.durable);
	return history;
}

/* The first byte says where the files are, and a slot of the metadata follows. */
char *unit_history_encode(const struct unit_history *history)
{
	uint8_t bytes[1 + META_SLOT_SIZE] = {(uint8_t)history->files};
	if (history->durable.standing)
		meta_encode(&(struct meta_record){1, history->durable}, bytes + 1);
	return g_base64_encode(bytes, sizeof bytes);
}

bool unit_history_decode(struct unit_history *history, const char *text)
{
	size_t len;
	struct meta_record record;
	g_autofree uint8_t *bytes = g_base64_decode(text, &len);
	if (len != 1 + META_SLOT_SIZE || bytes[0] > UNIT_FILES_OUTSIDE)
		return false;
	*history = (struct unit_history){.files = bytes[0]};
	if (meta_decode(&record, bytes + 1) == 0)
		history->durable = record.durable;
	return true;
}
