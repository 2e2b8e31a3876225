// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/repository/roll.h"

#include <errno.h>
#include <glib.h>

#include "backup/repository/save.h"
#include "base/files/replace.h"
#include "base/paths.h"
#include "base/marks/outcome.h"
#include "base/text/json_read.h"
#include "base/text/shell.h"

#define FORMAT 1
#define ROLL_FILE "restic-roll.json"

struct roll {
	int64_t order; /* grows with each change */
	char repository[VT_HASH_MAX];
	GPtrArray *names;
};

static struct roll decode(const char *text)
{
	struct roll roll = {.names = g_ptr_array_new_with_free_func(g_free)};
	struct json_object *json = vt_json_parse(text, strlen(text));
	if (vt_json_get_number(json, "format") == FORMAT) {
		const struct json_object *points = vt_json_get(json, "points");
		roll.order = vt_json_get_number(json, "order");
		g_strlcpy(roll.repository, vt_json_get_text(json, "repository"),
			  sizeof roll.repository);
		for (size_t i = 0; i < vt_json_count(points); i++)
			g_ptr_array_add(roll.names,
					g_strdup(vt_json_as_text(vt_json_at(points, i))));
	}
	json_object_put(json);
	return roll;
}

static int64_t order_of(const char *text)
{
	const struct roll roll = decode(text);
	g_ptr_array_unref(roll.names);
	return roll.order;
}

char *backup_roll_text(void)
{
	char *text = NULL;
	if (!g_file_get_contents(VT_EVENTS_DIR "/" ROLL_FILE, &text, NULL, NULL))
		return g_strdup("");
	return text;
}

static int store(const char *text)
{
	vt_events_dir_make();
	return vt_put_file(VT_EVENTS_DIR, ROLL_FILE, text, 0600);
}

int backup_roll_merge(const char *text)
{
	g_autofree char *own = backup_roll_text();
	if (order_of(text) <= order_of(own))
		return 0;
	return store(text);
}

static struct roll load(void)
{
	g_autofree char *text = backup_roll_text();
	return decode(text);
}

static int save(const struct roll *roll, struct vt_fail *fail)
{
	struct json_object *json = vt_json_begin();
	vt_json_number(json, "format", FORMAT);
	vt_json_number(json, "order", MAX((uint64_t)roll->order + 1, (uint64_t)g_get_real_time()));
	vt_json_text(json, "repository", roll->repository);
	struct json_object *points = vt_json_array(json, "points");
	for (unsigned i = 0; i < roll->names->len; i++)
		vt_json_append_text(points, roll->names->pdata[i]);
	int rc = store(vt_json_line(json));
	json_object_put(json);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write to " VT_EVENTS_DIR ": %s", strerror(-rc));
	return 0;
}

static bool is_of_site(const char *name, const char *site)
{
	return strstr(name, VT_WORD("vmtwin-%s-", site)) == name;
}

/* Another pair prunes just after its backup. So what it lacks when it has a new point is gone. */
static void forgive(GPtrArray *missing, const struct backup_point *new)
{
	for (unsigned i = missing->len; !new->own &&i-- > 0;)
		if (is_of_site(missing->pdata[i], new->site))
			g_ptr_array_remove_index(missing, i);
}

/* Replaces the roll's names by the repository's. Returns those that it has lost. */
static GPtrArray *compare(struct roll *roll, const struct backup_repository *r, bool *has_changed)
{
	char repository[VT_HASH_MAX];
	GPtrArray *missing = g_steal_pointer(&roll->names);
	g_autoptr(GPtrArray) new = g_ptr_array_new();
	unsigned known = missing->len, at;
	roll->names = g_ptr_array_new_with_free_func(g_free);
	for (struct backup_point *p = r->points.point; p < r->points.point + r->points.count; p++) {
		if (!p->good || p->frequent ||
		    g_ptr_array_find_with_equal_func(roll->names, p->name, g_str_equal, NULL))
			continue;
		g_ptr_array_add(roll->names, g_strdup(p->name));
		if (g_ptr_array_find_with_equal_func(missing, p->name, g_str_equal, &at))
			g_ptr_array_remove_index(missing, at);
		else
			g_ptr_array_add(new, p);
	}
	/* At a new address it is the same repository if it has one of the points. */
	vt_digest_text(r->conf.shown, repository);
	bool has_moved = strcmp(roll->repository, repository) != 0;
	*has_changed = has_moved || new->len > 0;
	if (has_moved && missing->len == known)
		g_ptr_array_set_size(missing, 0);
	memcpy(roll->repository, repository, sizeof repository);
	for (unsigned i = 0; i < new->len; i++)
		forgive(missing, new->pdata[i]);
	return missing;
}

int backup_roll_call(const struct backup_repository *r, struct vt_fail *fail)
{
	bool has_changed;
	if (r->conf.engine != BACKUP_RESTIC)
		return 0;
	if (!backup_prunes(&r->conf)) /* somebody else may, as on an append-only server */
		return backup_roll_strike(r, NULL, fail);
	struct roll roll = load();
	g_autoptr(GPtrArray) missing = compare(&roll, r, &has_changed);
	g_autoptr(GPtrArray) names = roll.names;
	for (unsigned i = 0; i < missing->len; i++)
		g_ptr_array_add(names, g_strdup(missing->pdata[i]));
	if (has_changed && save(&roll, fail) < 0)
		return fail->code;
	if (missing->len == 0)
		return 0;
	return vt_fail(fail, -ENOENT,
		       "backups have vanished from the repository: %u, such as %s. Nothing is "
		       "pruned until they are back. If they were deleted on purpose, run `vmtwin "
		       "backup --delete missing`",
		       missing->len, (const char *)missing->pdata[0]);
}

int backup_roll_strike(const struct backup_repository *r, const char *name, struct vt_fail *fail)
{
	if (r->conf.engine != BACKUP_RESTIC)
		return 0;
	struct roll roll = load();
	g_autoptr(GPtrArray) names = roll.names;
	unsigned at;
	if (!name && names->len > 0)
		g_ptr_array_set_size(names, 0);
	else if (name && g_ptr_array_find_with_equal_func(names, name, g_str_equal, &at))
		g_ptr_array_remove_index(names, at);
	else
		return 0;
	return save(&roll, fail);
}
