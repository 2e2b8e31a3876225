// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/job/record.h"

#include <errno.h>
#include <glib.h>
#include <json-c/json.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/paths.h"
#include "base/marks/outcome.h"
#include "base/text/json.h"
#include "base/text/json_read.h"
#include "base/text/shell.h"
#include "vm/disks/restoring.h"
#include "vm/job/old_marks.h"
#include "vm/unit/dirs.h"
#include "base/text/text.h"

#define FORMAT 1
#define TEXT_MAX (16 * JOB_WORDS)

/* ---- the text -------------------------------------------------------------------------------- */

static void show_words(struct job_record *record)
{
	g_autofree char *all = g_strconcat("vmtwin\n", record->words, NULL);
	g_auto(GStrv) words = g_strsplit(all, "\n", -1);
	char *command = record->job.command;
	if (!vt_shell(command, VT_JOB_COMMAND, (const char *const *)words)[0])
		VT_SHELL_TO(command, VT_JOB_COMMAND, words[0], words[1]);
	vt_replace_control_chars(command);
}

bool job_record_set_words(struct job_record *record, const char *const *words)
{
	for (const char *const *word = words; *word; word++)
		if (strchr(*word, '\n'))
			return false;
	g_autofree char *lines = g_strjoinv("\n", (char **)words);
	bool fit = g_strlcpy(record->words, lines, sizeof record->words) < sizeof record->words;
	show_words(record);
	return fit;
}

/* A file's name need not be UTF-8, and must stay as it is. */
static void put_text(struct json_object *to, const char *key, const char *text)
{
	if (text[0])
		json_object_object_add(to, key, json_object_new_string(text));
}

char *job_record_encode(const struct job_record *record)
{
	struct json_object *json = vt_json_begin();
	vt_json_number(json, "format", FORMAT);
	put_text(json, "kind", vt_jobs[record->job.kind].name);
	put_text(json, "phase", vt_phases[record->job.phase].name);
	put_text(json, "arguments", record->words);
	put_text(json, "host", record->job.host);
	vt_json_number(json, "began", (uint64_t)record->job.began);
	vt_json_bool(json, "starts", record->starts);
	vt_json_bool(json, "shared", record->job.shared);
	if (record->snapshot)
		vt_json_number(json, "snapshot", (uint64_t)record->snapshot);
	put_text(json, "snapshot_name", record->job.snapshot);
	put_text(json, "image", record->image);
	put_text(json, "uuid", record->uuid);
	put_text(json, "disk", record->disk);
	put_text(json, "tied_to", record->tie.host);
	put_text(json, "resource", record->tie.resource);
	put_text(json, "keeper", record->keeper);
	put_text(json, "new_unit", record->new_unit);
	put_text(json, "passed", record->passed);
	put_text(json, "made", record->made);
	if (record->locked)
		vt_json_bool(json, "locked", true);
	if (record->backup.source[0]) {
		struct json_object *backup = vt_json_object(json, "backup");
		put_text(backup, "source", record->backup.source);
		put_text(backup, "unit", record->backup.unit);
		put_text(backup, "domain", record->backup.domain);
		vt_json_number(backup, "replaced", (uint64_t)record->backup.replaced);
	}
	char *text = g_strconcat(vt_json_line(json), "\n", NULL);
	json_object_put(json);
	return text;
}

#define GET_TEXT(to, from, key) g_strlcpy(to, vt_json_get_text(from, key), sizeof(to))

static int64_t get_time(const struct json_object *from, const char *key)
{
	return MAX(json_object_get_int64(vt_json_get(from, key)), 0);
}

static void take_members(struct job_record *record, const struct json_object *json)
{
	const struct json_object *backup = vt_json_get(json, "backup");
	vt_text_line(record->job.host, sizeof record->job.host, vt_json_get_text(json, "host"));
	record->job.began = get_time(json, "began");
	GET_TEXT(record->words, json, "arguments");
	record->starts = vt_json_get_bool(json, "starts");
	record->job.shared = vt_json_get_bool(json, "shared");
	record->snapshot = get_time(json, "snapshot");
	vt_text_line(record->job.snapshot, sizeof record->job.snapshot,
		     vt_json_get_text(json, "snapshot_name"));
	GET_TEXT(record->image, json, "image");
	GET_TEXT(record->uuid, json, "uuid");
	GET_TEXT(record->disk, json, "disk");
	GET_TEXT(record->tie.host, json, "tied_to");
	GET_TEXT(record->tie.resource, json, "resource");
	GET_TEXT(record->keeper, json, "keeper");
	GET_TEXT(record->new_unit, json, "new_unit");
	GET_TEXT(record->passed, json, "passed");
	GET_TEXT(record->made, json, "made");
	record->locked = vt_json_get_bool(json, "locked");
	GET_TEXT(record->backup.source, backup, "source");
	GET_TEXT(record->backup.unit, backup, "unit");
	GET_TEXT(record->backup.domain, backup, "domain");
	record->backup.replaced = get_time(backup, "replaced");
	show_words(record);
}

bool job_record_decode(struct job_record *record, const char *text)
{
	struct json_object *json = vt_json_parse(text, strlen(text));
	enum vt_job_kind kind = vt_job_kind_of(vt_json_get_text(json, "kind"));
	enum vt_job_phase phase = vt_job_phase_of(kind, vt_json_get_text(json, "phase"));
	bool valid =
	    json_object_get_int64(vt_json_get(json, "format")) == FORMAT && phase != VT_PHASE_NONE;
	*record = (struct job_record){.starts = false};
	if (valid) {
		record->job = (struct vt_job){.kind = kind, .phase = phase};
		take_members(record, json);
	}
	json_object_put(json);
	return valid;
}

/* ---- the file -------------------------------------------------------------------------------- */

/* vmtwin finishes some jobs by itself, so only root may have written a record. */
static bool read_file(struct job_record *record, const char *path)
{
	struct stat st;
	char text[TEXT_MAX];
	if (lstat(path, &st) != 0 || !S_ISREG(st.st_mode) || st.st_uid != 0 ||
	    vt_read_file(path, text, TEXT_MAX, NULL) < 0)
		text[0] = '\0';
	return job_record_decode(record, text);
}

bool job_record_read(struct job_record *record, const char *unit, const char *files)
{
	return read_file(record, VT_WORD("%s/" JOB_RECORD, files)) ||
	       job_old_marks_read(record, unit, files);
}

bool job_record_find(struct job_record *record, const char *unit, const char *files)
{
	struct job_record inside;
	read_file(record, VT_WORD(JOB_RECORDS_DIR "/%s.json", unit));
	if (files && !vt_phases[record->job.phase].bars && job_record_read(&inside, unit, files))
		*record = inside;
	return record->job.phase != VT_PHASE_NONE;
}

char **job_record_units(void)
{
	g_autoptr(GStrvBuilder) units = g_strv_builder_new();
	g_autoptr(GDir) dir = g_dir_open(JOB_RECORDS_DIR, 0, NULL);
	for (const char *name; dir && (name = g_dir_read_name(dir));)
		if (g_str_has_suffix(name, ".json"))
			g_strv_builder_add(units,
					   VT_WORD("%.*s", (int)(strlen(name) - strlen(".json")),
						   name));
	return g_strv_builder_end(units);
}

bool job_record_find_copy(struct job_record *record, const char *uuid)
{
	g_auto(GStrv) units = job_record_units();
	for (char **unit = units; *unit; unit++)
		if (job_record_find(record, *unit, NULL) &&
		    vt_phase_has(record->job.phase, VT_PHASE_COPIES_DISK) &&
		    strcmp(record->uuid, uuid) == 0)
			return true;
	return job_old_copy_read(record, uuid);
}

bool job_record_blocks_start(struct vt_job *job, const char *unit, const char *files)
{
	struct job_record record;
	job_record_read(&record, unit, files);
	*job = record.job;
	return vt_phase_has(job->phase, VT_PHASE_BLOCKS_START);
}

bool job_record_has_mixed_files(const char *files)
{
	struct vt_job job;
	return job_record_blocks_start(&job, "", files);
}

int job_record_discard(const char *files)
{
	int rc = job_old_marks_remove(files);
	if (rc < 0)
		return rc;
	return dir_unlink(files, JOB_RECORD);
}

/* Removes what this host has fetched for a new unit, unless the host `next` goes on with it. */
static void remove_fetched(const char *unit, const char *next)
{
	struct job_record own;
	if (job_record_find(&own, unit, NULL) &&
	    vt_phase_has(own.job.phase, VT_PHASE_HAS_FETCHED) && strcmp(own.job.host, next) != 0 &&
	    g_str_has_suffix(own.image, VT_WORD("/" JOB_FETCH_DIR, unit)))
		dir_remove_tree(own.image, NULL);
}

int job_record_write(const struct job_record *record, const char *unit, const char *files)
{
	g_autofree char *text = job_record_encode(record);
	if (vt_job_has(record->job.kind, VT_JOB_OF_HOSTS)) {
		remove_fetched(unit, record->job.host);
		vt_events_dir_make();
		dir_make(JOB_RECORDS_DIR, 0700);
		return vt_put_file(JOB_RECORDS_DIR, VT_WORD("%s.json", unit), text, 0600);
	}
	int rc = vt_put_file(files, JOB_RECORD, text, 0600);
	if (rc < 0)
		return rc;
	return job_old_marks_remove(files);
}

int job_record_remove(enum vt_job_phase phase, const char *unit, const char *files)
{
	int rc = 0;
	if (vt_job_has(vt_phases[phase].kind, VT_JOB_OF_HOSTS)) {
		remove_fetched(unit, "");
		return dir_unlink(JOB_RECORDS_DIR, VT_WORD("%s.json", unit));
	}
	const char *fetched = VT_WORD("%s/" VM_RESTORE_WORK, files);
	if (vt_phase_has(phase, VT_PHASE_HAS_FETCHED) && access(fetched, F_OK) == 0)
		rc = dir_remove_tree(fetched, NULL);
	if (rc < 0)
		return rc;
	return job_record_discard(files);
}
