// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Before the tree, the target repeats the renames that it has missed (changes/renames.c). One that
 * does not fit is left out: the tree makes all names right in any case.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "mirror/path/resync/internal.h"
#include "protocol/wire/renames.h"

/* ---- the source ---- */

static void repeated(struct path_op *op)
{
	if (!path_is_lost(op))
		renames_forget(op->path);
	path_op_free(op);
}

int renamed_send(struct data_path *path)
{
	uint8_t list[RENAMES_MAX];
	size_t length = renames_read(path, list);
	if (length == 0)
		return 0;
	return stream_emit_plain(path, FRAME_TREE, FRAME_RENAMES, list, length, repeated);
}

/* ---- the target ---- */

struct place {
	struct store_inode *dir; /* referenced */
	char name[METAOP_NAME_MAX + 1];
};

/*
 * Follows the path up to its last name. With `make`, it creates missing directories. Returns 0 or a
 * negative errno.
 */
static int find_place(struct store *store, const char *path, bool make, struct place *p)
{
	struct store_inode *next;
	struct stat st;
	p->dir = store_ref(store_root(store));
	for (;;) {
		size_t length = strcspn(path, "/");
		snprintf(p->name, sizeof p->name, "%.*s", (int)length, path);
		if (length > METAOP_NAME_MAX || !metaop_name_ok(p->name) || !S_ISDIR(p->dir->mode))
			return -EINVAL;
		if (!path[length])
			return 0;
		const struct metaop_op op = {.kind = METAOP_CREATE,
					     .name = p->name,
					     .mode = S_IFDIR | 0700};
		int rc = store_lookup(store, p->dir, p->name, &next, &st);
		if (rc == -ENOENT && make && store_fits(NULL, NULL, p->dir))
			rc = store_exec(store, &op, p->dir, NULL, NULL, &next);
		if (rc < 0)
			return rc;
		store_unref(p->dir);
		p->dir = next;
		path += length + 1;
	}
}

/*
 * Marks the file at p as dirty, or all files if it is a directory. The source has marked them too,
 * unless its list is older than its map. Returns false if the lookup fails.
 */
static bool mark_dirty(struct data_path *path, const struct place *p)
{
	struct store_inode *inode;
	struct stat st;
	if (store_lookup(path->store, p->dir, p->name, &inode, &st) < 0)
		return false;
	if (S_ISDIR(st.st_mode) && changes_map(path))
		store_map_all(changes_map(path));
	else
		changes_differ(path, inode, 0, STORE_MAP_TO_END);
	store_unref(inode);
	return true;
}

static void repeat(struct data_path *path, const struct rename_note *note)
{
	struct place from = {}, to = {};
	struct store_inode *made;
	const struct metaop_op op = {.kind = METAOP_RENAME,
				     .name = from.name,
				     .name2 = to.name,
				     .flags = note->exchanged ? RENAME_EXCHANGE : 0};
	if (find_place(path->store, note->from, false, &from) == 0 && mark_dirty(path, &from) &&
	    find_place(path->store, note->to, true, &to) == 0 &&
	    store_fits(from.dir, from.name, to.dir) &&
	    (!note->exchanged || (mark_dirty(path, &to) && store_fits(to.dir, to.name, from.dir))))
		store_exec(path->store, &op, from.dir, to.dir, NULL, &made);
	store_unref(from.dir);
	store_unref(to.dir);
}

int renamed_repeat(struct path_op *op, uint64_t until_ns)
{
	struct rename_note note;
	struct vt_rbuf r;
	vt_rbuf_init(&r, op->payload + op->rw_pos, op->length - op->rw_pos);
	do {
		if (renames_get(&note, &r) < 0)
			return 0;
		repeat(op->path, &note);
	} while (vt_boottime_ns() < until_ns);
	op->rw_pos += r.pos;
	return 1;
}
