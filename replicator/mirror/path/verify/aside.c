// SPDX-License-Identifier: GPL-2.0-or-later
/* The target keeps what a repair or a resync would delete or overwrite (S9). */
#include "mirror/path/verify/internal.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Writes inode's absolute path to out[PATH_MAX]. Returns 0 or a negative errno. */
static int place_of(struct store_inode *inode, char *out)
{
	char link[STORE_PROC_PATH];
	int fd = store_fd(inode);
	if (fd < 0)
		return fd;
	ssize_t n = readlink(store_proc_path(inode, link), out, PATH_MAX);
	if (n < 0)
		return -errno;
	if (n == PATH_MAX)
		return -ENAMETOOLONG;
	out[n] = '\0';
	return 0;
}

/*
 * Writes the name's absolute path to out, and points *below at its path within the unit. Returns 0
 * or a negative errno: -ENOENT if it lies outside of the unit.
 */
static int find(struct store_inode *inode, const char *name, char *out, const char **below)
{
	char top[PATH_MAX], at[PATH_MAX];
	int rc = place_of(store_root(inode->store), top);
	if (rc == 0)
		rc = place_of(inode, at);
	if (rc < 0)
		return rc;
	if (snprintf(out, PATH_MAX, "%s%s%s", at, name[0] ? "/" : "", name) >= PATH_MAX)
		return -ENAMETOOLONG;
	size_t len = strlen(top);
	if (strncmp(out, top, len) != 0 || out[len] != '/')
		return -ENOENT;
	*below = out + len + 1;
	return 0;
}

/* chattr +i forbids a rename. */
static void unprotect(struct store_inode *inode, const char *name)
{
	struct store_inode *entry;
	struct stat st;
	store_unprotect(inode);
	if (name[0] && store_lookup(inode->store, inode, name, &entry, &st) == 0) {
		store_unprotect(entry);
		store_unref(entry);
	}
}

/*
 * Writes the run's directory in replaced/ to out[PATH_MAX]. Returns false if there is no such path.
 */
static bool dir_of_run(const struct data_path *path, const char *run, char *out)
{
	const char *data = path->data_dir, *slash = strrchr(data, '/');
	return slash && snprintf(out, PATH_MAX, "%.*s/" STORE_REPLACED "/%s", (int)(slash - data),
				 data, run) < PATH_MAX;
}

int verify_keep(struct path_op *op, const struct compare_msg *m,
		void (*done)(struct path_op *op, int res))
{
	char run[METAOP_NAME_MAX + 1], dir[PATH_MAX];
	struct compare_repair repair;
	const uint8_t *bytes = compare_get_keep(m, run, &repair);
	if (!bytes || !dir_of_run(op->path, run, dir))
		return -EBADMSG;
	const struct verify_replaced kept = {.dir = dir,
					     .number = (uint32_t)m->value,
					     .bytes = bytes,
					     .repair = &repair};
	return verify_save_range(op, &kept, "this host", done);
}

int verify_set_aside(struct path_op *op, const struct compare_msg *m,
		     void (*done)(struct path_op *op, int res))
{
	char run[METAOP_NAME_MAX + 1], name[METAOP_NAME_MAX + 1], from[PATH_MAX], dir[PATH_MAX];
	const char *below;
	if (compare_get_aside(m, run, name) < 0 || !dir_of_run(op->path, run, dir))
		return -EBADMSG;
	int rc = find(op->inode, name, from, &below);
	if (rc < 0)
		return rc;
	unprotect(op->inode, name);
	const struct verify_replaced kept = {.dir = dir,
					     .number = (uint32_t)m->value,
					     .from = from};
	return verify_save(op, &kept, done, "all of %s, as this host had it", below);
}
