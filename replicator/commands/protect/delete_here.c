// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One host's part of `vmtwin delete`. The unit file is deleted last, because it names everything
 * else that has to be deleted.
 */
#include <errno.h>
#include <fnmatch.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/paths.h"
#include "commands/job/job.h"
#include "vm/disks/dependents.h"
#include "vm/disks/layers.h"
#include "vm/files/file.h"
#include "vm/running/connect.h"
#include "vm/unit/apparmor.h"
#include "vm/unit/branch.h"
#include "vm/unit/destroy.h"
#include "vm/unit/tree.h"
#include "vm/unit/undefine.h"

#define DELETED 1 /* ends destroy_unit(), which would give the files back */

struct part {
	struct job job; /* its subject is the unit */
	struct vt_unitconf conf;
	virConnectPtr conn;
	virDomainPtr dom; /* NULL if libvirt on this host does not know the VM */
};

/* Calls `visit` for each branch of a fork that is kept beside the store, and then for the store. */
static int each_copy(struct part *p,
		     int (*visit)(struct part *p, const char *path, struct vt_fail *fail),
		     struct vt_fail *fail)
{
	char parent[DIR_PATH_MAX];
	dir_parent(parent, p->conf.store);
	VT_DIR_EACH (entry, parent) {
		const char *path = VT_WORD("%s/%s", parent, entry.name);
		if (unit_is_kept_branch(p->conf.store, VT_UNIT_DIR, entry.name) &&
		    visit(p, path, fail) < 0)
			return fail->code;
	}
	if (dir_kind(p->conf.store) == DIR_ABSENT)
		return 0;
	return visit(p, p->conf.store, fail);
}

/* ---- what will go ---------------------------------------------------------------------------- */

static int show_copy(struct part *p, const char *path, struct vt_fail *fail)
{
	char real[VT_PATH_MAX], size[VT_SIZE_TEXT];
	struct tree tree;
	vm_real_path(path, real);
	if (tree_scan_linked(&tree, real, fail) < 0)
		return fail->code;
	printf("  on %s: %s (%s)\n", p->job.self, path, vt_size_text(tree.bytes, size));
	tree_free(&tree);
	return 0;
}

static int show(struct part *p, struct vt_fail *fail)
{
	printf("  on %s: %s, %sthe unit's file\n", p->job.self, p->conf.directory,
	       p->dom ? "libvirt's definition with NVRAM and TPM, " : "");
	return each_copy(p, show_copy, fail);
}

/* ---- the deletion ---------------------------------------------------------------------------- */

/* `store` may name a directory that has a person's files too. */
static bool is_part_of_store(const char *name)
{
	static const char *const parts[] = {
	    "data",	  "data.old-*", "meta",	      "meta.new",  "meta.old-*",
	    "before",	  "before.new", "before.old", "seed.part", "seed.new",
	    "seed.empty", "adopting",	"adopting.*", "replaced",
	};
	for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
		if (fnmatch(parts[i], name, 0) == 0)
			return true;
	return false;
}

/* The path may be a link or a mount point, which stays. */
static int remove_copy(struct part *p, const char *path, struct vt_fail *fail)
{
	VT_DIR_EACH (entry, path) {
		const char *file = VT_WORD("%s/%s", path, entry.name);
		if (!is_part_of_store(entry.name))
			job_print(&p->job, "%s stays on %s, because vmtwin has not made it", file,
				  p->job.self);
		else if (dir_remove_tree(file, fail) < 0)
			return fail->code;
	}
	rmdir(path);
	return 0;
}

/*
 * destroy_unit() has made sure that no worker runs. Without its metadata none can start again, so
 * nothing is ever served from a copy that is half deleted.
 */
static int remove_all(struct destroy_job *j, struct vt_fail *fail)
{
	struct part *p = j->ctx;
	char aside[DIR_PATH_MAX];
	if (unit_undefine(p->dom, fail) < 0)
		return fail->code;
	if (dir_kind(j->meta) != DIR_ABSENT && destroy_keep_as(j, j->meta, "meta", aside) < 0)
		return vt_fail(fail, -EIO, "cannot rename %s", j->meta);
	if (each_copy(p, remove_copy, fail) < 0)
		return fail->code;
	dir_immutable(p->conf.directory, false);
	if (rmdir(p->conf.directory) != 0 && errno != ENOENT)
		job_print(&p->job, "%s stays on %s: %s", p->conf.directory, p->job.self,
			  strerror(errno));
	if (apparmor_allow(p->conf.name, NULL, fail) < 0)
		job_print(&p->job, "note: %s", fail->text);
	if (destroy_remove_unit_file(j, fail) < 0)
		return fail->code;
	return DELETED;
}

static int delete_part(struct part *p, struct vt_fail *fail)
{
	bool disabled;
	struct destroy_job j = {.unit_dir = VT_UNIT_DIR,
				.force = true,
				.before = remove_all,
				.ctx = p};
	if (job_has_mirror(&p->job, p->conf.name, &disabled))
		return vt_fail(fail, -EBUSY, "the cluster still has it");
	return destroy_unit(&j, p->conf.name, fail);
}

static int check_dependents(struct part *p, const char *path, struct vt_fail *fail)
{
	return vm_check_no_dependent(p->conn, &p->conf, path, fail);
}

static int act(struct part *p, bool dry_run, struct vt_fail *fail)
{
	if (vt_unitconf_load(&p->conf, VT_UNIT_DIR, p->job.subject, fail) < 0)
		return fail->code;
	if (p->conf.drbd)
		return vt_fail(fail, -ENOTSUP, "it is on DRBD; run `vmtwin-config remove %s`",
			       p->conf.name);
	p->conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (!p->conn)
		return vt_fail(fail, -EIO, "libvirt does not answer: %s", virGetLastErrorMessage());
	if (check_dependents(p, p->conf.directory, fail) < 0 ||
	    each_copy(p, check_dependents, fail) < 0)
		return fail->code;
	p->dom = unit_find_domain(p->conn, &p->conf);
	if (dry_run)
		return show(p, fail);
	return delete_part(p, fail);
}

enum exit_code delete_here_command(const struct vt_call *call)
{
	struct vt_fail fail = {};
	struct part p = {.job = {.cmd = call->cmd, .subject = call->unit}};
	bool dry_run = !vt_given(call, "yes");
	if (!job_is_relayed())
		return vt_error(EX_BAD_USAGE, "this is a part of `vmtwin delete`");
	enum exit_code code = job_begin(&p.job);
	p.job.changed = !dry_run;
	if (code == EX_DONE && act(&p, dry_run, &fail) < 0)
		code = job_fail(&p.job, "on %s: %s", p.job.self, fail.text);
	if (p.dom)
		virDomainFree(p.dom);
	if (p.conn)
		virConnectClose(p.conn);
	return job_end(&p.job, code);
}

const char delete_here_help[] = "vmtwin delete runs this: delete-here UNIT --dry-run | --yes\n";
