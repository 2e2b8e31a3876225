// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/files/snapshot_names.h"

#include <errno.h>
#include <json-c/json.h>
#include <stdlib.h>
#include <string.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/text/json.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "vm/files/file.h"

#define FORMAT 2
#define DIGITS_MAX 9

/* Returns the length of the folder's name that `name` begins with, or 0. */
static size_t folder_length(const char *name)
{
	size_t len = strlen(SNAPSHOT_DIR);
	if (strncmp(name, SNAPSHOT_DIR, len) != 0)
		return 0;
	if (name[len] != '.')
		return len;
	size_t digits = strspn(name + len + 1, "0123456789");
	return digits > 0 && digits <= DIGITS_MAX && name[len + 1] != '0' ? len + 1 + digits : 0;
}

bool snapshot_is_folder(const char *name)
{
	size_t len = folder_length(name);
	return len > 0 && !name[len];
}

bool snapshot_folder_of_overlay(const char *path, char out[SNAPSHOT_FOLDER_MAX])
{
	const char *name = vm_file_name(path);
	size_t len = folder_length(name);
	snprintf(out, SNAPSHOT_FOLDER_MAX, "%.*s", (int)len, name);
	return len > 0 && name[len] == '-';
}

void snapshot_take_label(struct snapshot_label *label, const struct json_object *json)
{
	struct vt_snapshot *shown = &label->shown;
	const char *name = vt_json_get_text(json, "name");
	int64_t number = vt_json_get_number(json, "number");
	if (!label->number && number <= INT32_MAX)
		label->number = (unsigned)number;
	if (vt_snapshot_name_ok(name))
		snprintf(shown->name, sizeof shown->name, "%s", name);
	vt_text_line(shown->note, sizeof shown->note, vt_json_get_text(json, "note"));
}

/* A label that is missing or damaged costs the snapshot only its name and note. */
static int read_label(const char *path, struct snapshot_label *label, struct vt_fail *fail)
{
	struct json_object *json = vt_json_load(path);
	if (!json && errno != ENOENT && errno != EBADMSG)
		return vt_fail(fail, -errno, "cannot read %s: %s", path, strerror(errno));
	int64_t format = vt_json_get_number(json, "format");
	snapshot_take_label(label, json);
	json_object_put(json);
	if (format > FORMAT)
		return vt_fail(fail, -ENOTSUP, "%s is from a later release of vmtwin", path);
	return 0;
}

int snapshot_read_label(const char *files, const char *folder, struct snapshot_label *label,
			struct vt_fail *fail)
{
	char time[32];
	const char *dot = strchr(folder, '.');
	*label = (struct snapshot_label){.shown.name = VT_SNAPSHOT_UNNAMED};
	snprintf(label->folder, sizeof label->folder, "%s", folder);
	if (dot) {
		label->number = (unsigned)strtoul(dot + 1, NULL, 10);
		snprintf(label->shown.name, sizeof label->shown.name, VT_SNAPSHOT_UNNAMED ".%u",
			 label->number);
	}
	int rc =
	    vt_read_file(VT_WORD("%s/%s/" SNAPSHOT_TIME, files, folder), time, sizeof time, fail);
	if (rc == 0)
		label->shown.time = strtoll(time, NULL, 10);
	if (label->shown.time < 0)
		label->shown.time = 0;
	int labelled = read_label(VT_WORD("%s/%s/" SNAPSHOT_LABEL, files, folder), label, fail);
	/* A time that is damaged must not keep a person from deleting the snapshot. */
	return labelled < 0 || rc == -ENOENT || rc == -EINVAL ? labelled : rc;
}

int snapshot_write_label(const char *files, const struct snapshot_label *label)
{
	struct json_object *json = vt_json_begin();
	vt_json_number(json, "format", FORMAT);
	vt_json_number(json, "number", label->number);
	vt_json_text(json, "name", label->shown.name);
	vt_json_text(json, "note", label->shown.note);
	int rc = vt_put_file(VT_WORD("%s/%s", files, label->folder), SNAPSHOT_LABEL,
			     VT_WORD("%s\n", vt_json_line(json)), 0600);
	json_object_put(json);
	return rc;
}
