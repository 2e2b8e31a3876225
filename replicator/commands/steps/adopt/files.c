// SPDX-License-Identifier: GPL-2.0-or-later
/* The set of files that come into a unit. */
#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "commands/steps/adopt/adopt.h"
#include "vm/disks/layers.h"

int adopt_files_add(struct adopt_files *all, const char *from, const char *to)
{
	if (all->count == ADOPT_FILES_MAX)
		return -E2BIG;
	if (strlen(from) >= VT_PATH_MAX || strlen(to) >= VT_PATH_MAX)
		return -ENAMETOOLONG;
	if (all->count == all->cap) {
		all->cap = MAX(2 * all->cap, 16);
		all->file = g_renew(struct adopt_file, all->file, all->cap);
	}
	struct adopt_file *f = &all->file[all->count++];
	*f = (struct adopt_file){.copy = false};
	snprintf(f->from, sizeof f->from, "%s", from);
	snprintf(f->to, sizeof f->to, "%s", to);
	return 0;
}

struct adopt_file *adopt_files_find(const struct adopt_files *all, const char *name)
{
	char real[VT_PATH_MAX];
	vm_real_path(name, real);
	for (unsigned i = 0; i < all->count; i++)
		if (strcmp(all->file[i].from, real) == 0)
			return &all->file[i];
	return NULL;
}

bool adopt_files_any_outside(const struct adopt_files *all, const char *directory)
{
	for (unsigned i = 0; i < all->count; i++)
		if (!vt_path_inside(all->file[i].from, directory))
			return true;
	return false;
}
