// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/marks/outcome.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/replace.h"
#include "base/paths.h"
#include "base/report/states.h"
#include "base/text/json_read.h"
#include "base/text/text.h"

#define PICTURE "png"
#define AWAITED "awaited" /* an empty file, whose time counts */

#define ROW(kind, ...) {__VA_ARGS__},
const struct vt_outcome_row vt_outcome_table[] = {VT_OUTCOME_TABLE(ROW)};
static const char *const damages[] = {"none", "healed", "lacking", "inside", NULL};
const char *const vt_drill_results[] = {"unproven", "booted", "failed", NULL};

void vt_outcome_put(const struct vt_outcome *o, enum vt_outcome_kind kind, struct json_object *to)
{
	vt_json_number(to, "time", (uint64_t)o->time);
	vt_json_text(to, "host", o->host);
	vt_json_number(to, "seconds", (uint64_t)MAX(o->seconds, 0));
	vt_json_text_or_null(to, "text", o->text);
	vt_json_number(to, "order", (uint64_t)o->order);
	if (kind == VT_READ_BACK) {
		vt_json_text(to, "source", o->source);
		vt_json_text(to, "damage", damages[o->damage]);
		vt_json_number(to, "shares", o->shares);
		vt_json_number(to, "round_time", (uint64_t)o->round_time);
	}
	if (kind == VT_DOUBT) {
		vt_json_number(to, "since", (uint64_t)o->since);
		vt_json_number(to, "until", (uint64_t)o->until);
	}
	if (kind != VT_LAST_DRILL)
		return;
	vt_json_text(to, "result", vt_drill_results[o->result]);
	vt_json_text(to, "source", o->source);
	vt_json_bool(to, "picture", o->picture);
}

bool vt_outcome_take(struct vt_outcome *o, const struct json_object *from)
{
	*o = (struct vt_outcome){.time = vt_json_get_number(from, "time"),
				 .seconds = (long)vt_json_get_number(from, "seconds"),
				 .result = vt_name_index(vt_drill_results,
							 vt_json_get_text(from, "result"),
							 VT_DRILL_UNPROVEN),
				 .damage = vt_name_index(damages, vt_json_get_text(from, "damage"),
							 VT_DAMAGE_NONE),
				 .shares = (unsigned)vt_json_get_number(from, "shares"),
				 .round_time = vt_json_get_number(from, "round_time"),
				 .since = vt_json_get_number(from, "since"),
				 .until = vt_json_get_number(from, "until"),
				 .picture = vt_json_get_bool(from, "picture"),
				 .order = vt_json_get_number(from, "order")};
	vt_text_line(o->text, sizeof o->text, vt_json_get_text(from, "text"));
	/* The text may end with another program's full stop, but becomes part of our sentences. */
	for (size_t len = strlen(o->text); len > 0 && o->text[len - 1] == '.';)
		o->text[--len] = '\0';
	vt_text_line(o->source, sizeof o->source, vt_json_get_text(from, "source"));
	vt_text_line(o->host, sizeof o->host, vt_json_get_text(from, "host"));
	if (!o->time || !o->order)
		*o = (struct vt_outcome){.time = 0};
	return o->time != 0;
}

static const char *path_of(const char *unit, const char *suffix, char path[PATH_MAX])
{
	bool is_valid = vt_unit_name_ok(unit);
	snprintf(path, PATH_MAX, VT_OUTCOME_DIR "/%s.%s", is_valid ? unit : "", suffix);
	return path;
}

bool vt_outcome_load(const char *unit, enum vt_outcome_kind kind, struct vt_outcome *outcome)
{
	char path[PATH_MAX];
	struct json_object *document =
	    vt_json_load(path_of(unit, vt_outcome_table[kind].suffix, path));
	bool found = vt_outcome_take(outcome, document);
	json_object_put(document);
	return found;
}

void vt_events_dir_make(void)
{
	if (mkdir(VT_EVENTS_DIR, 0755) == 0)
		chmod(VT_EVENTS_DIR, 0755);
}

/*
 * Returns a descriptor of the directory, locked until it is closed, or a negative errno. A command
 * and vmtwin-watch may write at the same time.
 */
static int enter(const char *unit)
{
	if (!vt_unit_name_ok(unit))
		return -EINVAL;
	vt_events_dir_make();
	mkdir(VT_OUTCOME_DIR, 0700);
	int dir = open(VT_OUTCOME_DIR, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (dir < 0)
		return -errno;
	while (flock(dir, LOCK_EX) < 0 && errno == EINTR)
		;
	return dir;
}

static int put_file(int dir, const char *unit, const char *suffix, const void *bytes, size_t len)
{
	char path[PATH_MAX];
	return vt_replace_file(dir, strrchr(path_of(unit, suffix, path), '/') + 1, bytes, len);
}

/* The old picture goes first, so that a crash cannot leave it with another drill. */
static int store(int dir, const char *unit, enum vt_outcome_kind kind, const struct vt_outcome *o)
{
	char path[PATH_MAX];
	if (kind == VT_LAST_DRILL)
		unlink(path_of(unit, PICTURE, path));
	struct json_object *document = vt_json_begin();
	vt_outcome_put(o, kind, document);
	const char *line = vt_json_line(document);
	int rc = put_file(dir, unit, vt_outcome_table[kind].suffix, line, strlen(line));
	json_object_put(document);
	return rc;
}

/* Maps the picture into memory. Returns NULL if there is no such file, or it is too large. */
static void *map_picture(const char *path, size_t *len)
{
	struct stat st;
	void *bytes = MAP_FAILED;
	if (!path)
		return NULL;
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return NULL;
	if (fstat(fd, &st) == 0 && st.st_size <= VT_PICTURE_MAX) {
		*len = (size_t)st.st_size;
		bytes = mmap(NULL, *len, PROT_READ, MAP_PRIVATE, fd, 0);
	}
	close(fd);
	return bytes == MAP_FAILED ? NULL : bytes;
}

int vt_outcome_record(const char *unit, enum vt_outcome_kind kind, const struct vt_outcome *outcome,
		      const char *picture)
{
	struct vt_outcome o = *outcome, before;
	struct timespec now;
	size_t len = 0;
	int dir = enter(unit);
	if (dir < 0)
		return dir;
	clock_gettime(CLOCK_REALTIME, &now);
	o.order = now.tv_sec * 1000 + now.tv_nsec / 1000000;
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++)
		if (vt_outcome_load(unit, k, &before))
			o.order = MAX(o.order, before.order + 1);
	memset(o.host, 0, sizeof o.host);
	gethostname(o.host, sizeof o.host - 1);
	void *bytes = map_picture(picture, &len);
	o.picture = bytes != NULL;
	int rc = store(dir, unit, kind, &o);
	if (bytes && rc == 0)
		rc = put_file(dir, unit, PICTURE, bytes, len);
	if (bytes)
		munmap(bytes, len);
	close(dir);
	return rc;
}

int vt_outcome_merge(const char *unit, enum vt_outcome_kind kind, const struct vt_outcome *outcome)
{
	struct vt_outcome own;
	int dir = enter(unit);
	if (dir < 0)
		return dir;
	vt_outcome_load(unit, kind, &own);
	int rc = 0;
	if (outcome->order > own.order)
		rc = store(dir, unit, kind, outcome);
	close(dir);
	return rc;
}

int vt_outcome_open_picture(const char *unit)
{
	char path[PATH_MAX];
	int dir = enter(unit);
	if (dir < 0)
		return dir;
	int fd = open(path_of(unit, PICTURE, path), O_RDONLY | O_CLOEXEC);
	int rc = fd < 0 ? -errno : fd;
	close(dir);
	return rc;
}

/* If the file cannot be written, the wait counts from this process's first such call. */
int64_t vt_outcome_awaited(const char *unit, bool configured)
{
	static time_t first;
	char path[PATH_MAX];
	struct stat st;
	bool known = stat(path_of(unit, AWAITED, path), &st) == 0;
	if (known && !configured)
		unlink(path);
	if (known || !configured)
		return configured ? st.st_mtime : 0;
	int dir = enter(unit);
	if (dir >= 0) {
		put_file(dir, unit, AWAITED, "", 0);
		close(dir);
	}
	if (!first)
		first = time(NULL);
	if (stat(path, &st) == 0)
		return st.st_mtime;
	return first;
}

static void rename_file(const char *unit, const char *new_unit, const char *suffix)
{
	char from[PATH_MAX], to[PATH_MAX];
	rename(path_of(unit, suffix, from), path_of(new_unit, suffix, to));
}

void vt_outcome_rename(const char *unit, const char *new_unit)
{
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++)
		rename_file(unit, new_unit, vt_outcome_table[k].suffix);
	rename_file(unit, new_unit, PICTURE);
	rename_file(unit, new_unit, AWAITED);
	dir_flush(VT_OUTCOME_DIR);
}

void vt_outcome_forget(const char *unit)
{
	char path[PATH_MAX];
	rename_file(unit, VT_FORMER_UNIT, vt_outcome_table[VT_READ_BACK].suffix);
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++)
		unlink(path_of(unit, vt_outcome_table[k].suffix, path));
	unlink(path_of(unit, PICTURE, path));
	unlink(path_of(unit, AWAITED, path));
}
