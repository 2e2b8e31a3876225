// SPDX-License-Identifier: GPL-2.0-or-later
/* The checks that `vmtwin seed` makes before it changes anything. */
#include <errno.h>
#include <fts.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/space.h"
#include "commands/job/ask.h"
#include "commands/failure/fork.h"
#include "commands/steps/seed.h"

#define ANSWER_MS 10000

static int fill_paths(struct seed_job *j, struct vt_fail *fail)
{
	const char *store = j->conf.store;
	if (dir_join(j->data, store, "data") < 0 || dir_join(j->meta, store, "meta") < 0 ||
	    dir_join(j->part, store, "seed.part") < 0 ||
	    dir_join(j->fresh, store, "seed.new") < 0 ||
	    dir_join(j->empty, store, "seed.empty") < 0)
		return vt_fail(fail, -ENAMETOOLONG, "the path of the store %s is too long", store);
	return 0;
}

static int refuse_usable(const struct seed_job *j, const char *standing, struct vt_fail *fail)
{
	return vt_fail(fail, -EPERM,
		       "this host already has a complete copy (%s), and this command never "
		       "replaces one; nothing was changed. Check that you are on the host that is "
		       "to get a copy. Only if this copy is not needed, run `vmtwin discard-fork "
		       "%s --even-so` first",
		       standing, j->conf.name);
}

/* Only an unusable copy may be replaced, and only the unit's metadata decides whether it is one. */
static int check_standing(struct seed_job *j, struct vt_fail *fail)
{
	struct vt_kv facts;
	struct vt_fail why = {};
	struct metafile lock;
	struct core_durable d;
	int damaged, rc = daemon_ask("explain", j->conf.name, NULL, 0, ANSWER_MS, &facts, &why);
	j->started = rc == 0;
	if (rc == 0) {
		if (strcmp(daemon_word(&facts, "standing"), "syncing") != 0)
			return refuse_usable(j, daemon_word(&facts, "standing"), fail);
		return 0;
	}
	if (rc != -ENOENT && rc != -ECONNREFUSED)
		return vt_fail(fail, rc, "%s; nothing was changed", why.text);
	rc = metafile_open(&lock, j->meta, &d, &damaged, fail);
	if (rc < 0)
		return rc;
	metafile_close(&lock);
	if (d.standing != CORE_SYNCING)
		return refuse_usable(j, "recorded as complete", fail);
	return 0;
}

static bool overlap(const char *a, const char *b)
{
	return vt_path_within(a, b) || vt_path_within(b, a);
}

/* Beside a store lie the branches of its unit's forks, which may be the only copy of something. */
static bool is_beside(const char *path, const char *store)
{
	char base[DIR_PATH_MAX];
	dir_parent(base, store);
	return vt_path_within(path, base);
}

/* Refuses another unit's files. A branch that was kept for another unit is copied, never moved. */
static int check_others(struct seed_job *j, struct vt_fail *fail)
{
	struct vt_unitconf other;
	char **names;
	int rc = 0, n = vt_unit_files(j->unit_dir, &names);
	if (n < 0)
		return vt_fail(fail, n, "cannot read %s: %s; nothing was changed", j->unit_dir,
			       strerror(-n));
	for (int i = 0; i < n && rc == 0; i++) {
		if (!vt_unit_name_ok(names[i]) || strcmp(names[i], j->conf.name) == 0)
			continue;
		rc = vt_unitconf_load(&other, j->unit_dir, names[i], fail);
		if (rc == 0 && (overlap(j->from, other.directory) || overlap(j->from, other.store)))
			rc = vt_fail(fail, -EINVAL,
				     "%s overlaps with the directories of unit '%s' (%s, %s); give "
				     "a copy that belongs to no unit; nothing was changed",
				     j->from, other.name, other.directory, other.store);
		j->copies = j->copies || (rc == 0 && is_beside(j->from, other.store));
	}
	vt_unit_files_free(names, n);
	return rc;
}

/*
 * Returns true for an XML file that is neither the VM's definition nor part of the history that its
 * agent keeps (ra/vm/history/history.h).
 */
static bool is_other_xml(const struct seed_job *j, const FTSENT *e)
{
	const char *dot = strrchr(e->fts_name, '.');
	size_t n = strlen(j->conf.domain);
	if (e->fts_level == FTS_ROOTLEVEL || !dot || strcmp(dot, ".xml") != 0)
		return false;
	if (e->fts_level == 1)
		return strncmp(e->fts_name, j->conf.domain, n) != 0 || dot != e->fts_name + n;
	const char *dir = e->fts_parent->fts_name;
	return e->fts_level > 2 ||
	       (strcmp(dir, "snapshots") != 0 && strcmp(dir, "checkpoints") != 0);
}

static int check_entry(const struct seed_job *j, bool moves, const FTSENT *e, struct vt_fail *fail)
{
	/* The unit would not start with a device node (store.h). */
	if (e->fts_info == FTS_DEFAULT &&
	    (S_ISBLK(e->fts_statp->st_mode) || S_ISCHR(e->fts_statp->st_mode)))
		return vt_fail(fail, -EINVAL,
			       "%s is a device node, which a unit cannot have; delete it; nothing "
			       "was changed",
			       e->fts_path);
	if (moves && is_other_xml(j, e))
		return vt_fail(fail, -EINVAL,
			       "%s may define another VM or a backup, whose files the "
			       "resynchronisation would delete; give a directory with this VM's "
			       "files only, or leave out --move; nothing was changed",
			       e->fts_path);
	return 0;
}

static int check_files(const struct seed_job *j, bool moves, struct tree *tree,
		       struct vt_fail *fail)
{
	char path[DIR_PATH_MAX];
	char *const roots[] = {path, NULL};
	/* Hard links, as in some backups, are harmless if the files are copied. */
	int rc;
	if (moves)
		rc = tree_scan(tree, j->from, fail);
	else
		rc = tree_scan_linked(tree, j->from, fail);
	snprintf(path, sizeof path, "%s", j->from);
	FTS *fts = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	while (rc == 0 && fts) {
		errno = 0;
		const FTSENT *e = fts_read(fts);
		if (!e)
			break;
		rc = check_entry(j, moves, e, fail);
	}
	if (rc == 0 && errno != 0)
		rc = vt_fail(fail, -errno, "cannot read %s: %s; nothing was changed", j->from,
			     strerror(errno));
	if (fts)
		fts_close(fts);
	return rc;
}

/* Returns true if --move would pass the checks, so that it is worth advising. */
static bool passes_as_moved(const struct seed_job *j)
{
	struct tree tree;
	struct vt_fail why = {};
	int rc = check_files(j, true, &tree, &why);
	tree_free(&tree);
	return rc == 0 && !j->undefined;
}

static int check_room(const struct seed_job *j, bool movable, struct vt_fail *fail)
{
	struct vt_space space;
	char needed[32], there[32];
	uint64_t begun;
	if (!vt_space_at(j->conf.store, &space))
		return 0; /* the copy itself will fail if space runs out */
	if (fork_tree_bytes(j->part, &begun) == 0)
		space.free_bytes += begun; /* an interrupted run's copy is deleted first */
	if (vt_space_fits(&space, j->tree.bytes))
		return 0;
	fork_size_text(needed, sizeof needed, j->tree.bytes + space.spare_bytes);
	fork_size_text(there, sizeof there, space.free_bytes);
	return vt_fail(fail, -ENOSPC,
		       "%s has %s free, but the copy in %s needs %s; free some space%s; nothing "
		       "was changed",
		       j->conf.store, there, j->from, needed,
		       movable && passes_as_moved(j)
			   ? ", or add --move if that directory has this VM's files only (the "
			     "resynchronisation deletes all others)"
			   : "");
}

static bool has_definition(const struct seed_job *j, const char *dir)
{
	char path[DIR_PATH_MAX + sizeof j->conf.domain + 8];
	snprintf(path, sizeof path, "%s/%s.xml", dir, j->conf.domain);
	return access(path, F_OK) == 0;
}

/*
 * Returns how many subdirectories have the VM's definition, and stores the last one in `below`.
 * rsync makes such a subdirectory if the slash after its source is forgotten.
 */
static int defined_below(const struct seed_job *j, char *below)
{
	char path[DIR_PATH_MAX];
	int found = 0;
	VT_DIR_EACH (e, j->from) {
		if (e.name[0] == '.' || dir_join(path, j->from, e.name) < 0 ||
		    !has_definition(j, path))
			continue;
		snprintf(below, DIR_PATH_MAX, "%s", path);
		found++;
	}
	return found;
}

/* The resync deletes what the other host lacks: a wrong directory that was moved would be lost. */
static int check_definition(struct seed_job *j, struct vt_fail *fail)
{
	char below[DIR_PATH_MAX];
	j->undefined = !has_definition(j, j->from);
	int found = 0;
	if (j->undefined)
		found = defined_below(j, below);
	if (found == 1)
		return vt_fail(fail, -EINVAL,
			       "%s.xml is not in %s, but in %s; give that directory; nothing was "
			       "changed",
			       j->conf.domain, j->from, below);
	if (found > 1)
		return vt_fail(fail, -EINVAL,
			       "%s.xml is not in %s, but in %d directories in it; give one of them "
			       "(of a kept branch: data); nothing was changed",
			       j->conf.domain, j->from, found);
	if (j->undefined && j->move)
		return vt_fail(fail, -EINVAL,
			       "%s has no %s.xml, so these may not be the VM's files; if they are, "
			       "leave out --move; nothing was changed",
			       j->from, j->conf.domain);
	return 0;
}

/* Returns true if j->from is on the store's file system, and is not a mount point. */
static bool can_be_renamed(const struct seed_job *j)
{
	char parent[DIR_PATH_MAX];
	struct dir_place here, there, above;
	dir_parent(parent, j->from);
	return dir_place(j->from, &there) == 0 && dir_place(j->conf.store, &here) == 0 &&
	       dir_place(parent, &above) == 0 && dir_same_place(&here, &there) &&
	       dir_same_place(&above, &there);
}

/* `kind` is a result of dir_kind() other than DIR_FILLED. */
static const char *describe_unusable(int kind)
{
	switch (kind) {
	case DIR_EMPTY:
		return "is empty";
	case DIR_ABSENT:
		return "does not exist";
	case DIR_OTHER:
		return "is not a directory";
	default:
		return strerror(-kind);
	}
}

static int check_source(struct seed_job *j, struct vt_fail *fail)
{
	int kind = dir_kind(j->from);
	if (kind != DIR_FILLED)
		return vt_fail(fail, kind < 0 ? kind : -ENOENT, "%s %s; nothing was changed",
			       j->from, describe_unusable(kind));
	if (overlap(j->from, j->conf.store) || overlap(j->from, j->conf.directory))
		return vt_fail(fail, -EINVAL,
			       "%s and the unit's own directories (%s, %s) are inside each other; "
			       "nothing was changed",
			       j->from, j->conf.directory, j->conf.store);
	j->copies = is_beside(j->from, j->conf.store);
	int rc = check_others(j, fail);
	if (rc == 0)
		rc = check_definition(j, fail);
	if (rc < 0)
		return rc;
	bool movable = !j->copies && can_be_renamed(j);
	j->copies = !(movable && j->move);
	rc = check_files(j, !j->copies, &j->tree, fail);
	if (rc == 0)
		rc = tree_check_unused(&j->tree, j->from, fail);
	if (rc == 0 && j->copies)
		return check_room(j, movable, fail);
	return rc;
}

int seed_check(struct seed_job *j, struct vt_fail *fail)
{
	int rc = fill_paths(j, fail);
	if (rc == 0)
		rc = check_standing(j, fail);
	if (rc < 0)
		return rc;
	j->finished = dir_kind(j->fresh) == DIR_EMPTY;
	j->resumed = j->finished || dir_kind(j->fresh) == DIR_FILLED;
	if (j->resumed)
		return 0;
	return check_source(j, fail);
}
