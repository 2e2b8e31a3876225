// SPDX-License-Identifier: GPL-2.0-or-later
/* Any bytes as the label of a snapshot. It always keeps a name by which it can be deleted. */
#include "tests/fuzz/fuzz.h"

#include <json-c/json_object.h>

#include "vm/files/snapshot_names.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct snapshot_label label = {.shown.name = VT_SNAPSHOT_UNNAMED};
	char folder[SNAPSHOT_FOLDER_MAX];
	char *text = text_of(data, size);
	struct json_object *json = vt_json_parse(text, size);
	snapshot_take_label(&label, json);
	json_object_put(json);
	require(vt_snapshot_name_ok(label.shown.name) && is_one_line(label.shown.note));
	require(label.number <= INT32_MAX);
	if (snapshot_folder_of_overlay(text, folder))
		require(snapshot_is_folder(folder));
	free(text);
	return 0;
}
