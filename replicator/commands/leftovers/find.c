// SPDX-License-Identifier: GPL-2.0-or-later
/* Knows each place where vmtwin sets something aside. */
#include <fnmatch.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "commands/job/job.h"
#include "commands/leftovers/leftovers.h"
#include "commands/steps/adopt/adopt.h"
#include "vm/disks/restoring.h"
#include "vm/unit/saved_memory.h"
#include "vm/unit/branch.h"
#include "vm/unit/dirs.h"
#include "vm/unit/former.h"

struct search {
	GPtrArray *found;
	struct vt_unitconf unit;
	bool is_former;
};

static void free_leftover(void *l)
{
	g_free(((struct leftover *)l)->path);
	g_free(l);
}

static void add(struct search *s, enum leftover_kind kind, const char *path, const char *what)
{
	const struct leftover l = {kind, what, g_strdup(path), s->unit, s->is_former};
	g_ptr_array_add(s->found, g_memdup2(&l, sizeof l));
}

static void add_matches(struct search *s, const char *dir, const char *pattern, const char *what)
{
	VT_DIR_EACH (entry, dir)
		if (fnmatch(pattern, entry.name, 0) == 0)
			add(s, LEFTOVER_PLAIN, VT_WORD("%s/%s", dir, entry.name), what);
}

static void search_directory(struct search *s)
{
	const char *directory = s->unit.directory;
	VT_DIR_EACH (entry, VT_WORD("%s/" VM_UNUSED_DIR, directory)) {
		const char *name = VT_WORD(VM_UNUSED_DIR "/%s", entry.name);
		if (strcmp(name, VM_RESTORE_WORK) != 0)
			add(s, s->is_former ? LEFTOVER_PLAIN : LEFTOVER_MIRRORED,
			    VT_WORD("%s/%s", directory, name),
			    g_str_has_prefix(name, VM_RESTORE_KEPT)
				? "the files from before a restore"
				: "a file that the VM does not use");
	}
}

/* The guide's way to a larger disk renames the folder of all units to NAME.old. */
static void search_former_disk(struct search *s)
{
	char folder[DIR_PATH_MAX];
	dir_parent(folder, s->unit.directory);
	if (!vt_path_within(s->unit.store, folder))
		return;
	const char *store = VT_WORD("%s.old%s", folder, s->unit.store + strlen(folder));
	if (access(store, F_OK) == 0)
		add(s, LEFTOVER_FORMER_DISK, store, "the store on the former disk");
}

static void search_store(struct search *s)
{
	char parent[DIR_PATH_MAX];
	const char *store = s->unit.store;
	add_matches(s, VT_WORD("%s/replaced", store), "*",
		    "what a repair or a resync has replaced");
	add_matches(s, store, "data.old-*", "a copy that another one has replaced");
	if (s->is_former)
		add_matches(s, store, ADOPT_AHEAD,
			    "bases that protect has copied for its next run");
	dir_parent(parent, store);
	VT_DIR_EACH (entry, parent)
		if (unit_is_kept_branch(store, VT_UNIT_DIR, entry.name))
			add(s, LEFTOVER_BRANCH, VT_WORD("%s/%s", parent, entry.name),
			    "the discarded branch of a fork");
	search_former_disk(s);
}

static void search_memory(struct search *s)
{
	add_matches(s, VT_WORD(VM_SAVE_ASIDE_DIR "/%s", s->unit.domain), "*",
		    "saved memory that may not fit the disks");
}

static bool has(const GPtrArray *units, size_t offset, const char *text)
{
	for (unsigned i = 0; i < units->len; i++)
		if (strcmp((const char *)units->pdata[i] + offset, text) == 0)
			return true;
	return false;
}
#define HAS(units, member, unit) has(units, offsetof(struct vt_unitconf, member), (unit).member)

/* A place that belongs to a present unit again is searched only as that unit's. */
static void search_former_units(struct search *s, const GPtrArray *present, const char *only)
{
	bool is_old_copy;
	s->is_former = true;
	VT_DIR_EACH (entry, FORMER_DIR) {
		if (!former_read(entry.name, &s->unit, &is_old_copy) ||
		    (only && strcmp(only, s->unit.name) != 0))
			continue;
		bool has_directory = !HAS(present, directory, s->unit);
		if (has_directory && is_old_copy && dir_kind(s->unit.directory) == DIR_FILLED)
			add(s, LEFTOVER_OLD_COPY, s->unit.directory,
			    "the old copy that unprotect has left");
		else if (has_directory)
			search_directory(s);
		if (!HAS(present, store, s->unit))
			search_store(s);
		if (!HAS(present, domain, s->unit))
			search_memory(s);
	}
}

static int by_unit_and_path(const void *a, const void *b)
{
	const struct leftover *one = *(struct leftover *const *)a;
	const struct leftover *other = *(struct leftover *const *)b;
	int order = strcmp(one->unit.name, other->unit.name);
	return order ? order : strcmp(one->path, other->path);
}

static bool is_primary(const char *host, const char *unit)
{
	struct job job = {.unit = unit};
	job_find_primary(&job);
	return strcmp(job.primary, host) == 0;
}

GPtrArray *leftovers_find(const char *host, const char *unit)
{
	struct search s = {.found = g_ptr_array_new_with_free_func(free_leftover)};
	g_autoptr(GPtrArray) present = g_ptr_array_new_with_free_func(g_free);
	char **names = NULL;
	int count = vt_unit_files(VT_UNIT_DIR, &names);
	for (int i = 0; i < count; i++) {
		if (vt_unitconf_load(&s.unit, VT_UNIT_DIR, names[i], NULL) < 0)
			continue;
		g_ptr_array_add(present, g_memdup2(&s.unit, sizeof s.unit));
		if (unit && strcmp(unit, names[i]) != 0)
			continue;
		if (is_primary(host, names[i]))
			search_directory(&s);
		search_store(&s);
		search_memory(&s);
	}
	if (count >= 0)
		vt_unit_files_free(names, count);
	search_former_units(&s, present, unit);
	g_ptr_array_sort(s.found, by_unit_and_path);
	return s.found;
}
