// SPDX-License-Identifier: GPL-2.0-or-later
/* Deletes one leftover, unless something uses it. */
#include <errno.h>
#include <libvirt/virterror.h>
#include <unistd.h>

#include "base/files/stamp.h"
#include "base/text/shell.h"
#include "commands/failure/fork.h"
#include "commands/leftovers/leftovers.h"
#include "vm/disks/dependents.h"
#include "vm/job/record.h"
#include "vm/running/connect.h"
#include "vm/unit/destroy.h"
#include "vm/unit/former.h"
#include "vm/unit/tree.h"
#include "vm/unit/undefine.h"

static int check_closed(const struct leftover *l, struct vt_fail *fail)
{
	struct tree tree;
	if (tree_scan_linked(&tree, l->path, fail) < 0)
		return fail->code;
	int rc = tree_check_unused(&tree, l->path, fail);
	tree_free(&tree);
	return rc;
}

/* An interrupted restore may take its files from there. */
static int check_no_job(const struct leftover *l, struct vt_fail *fail)
{
	static struct job_record record; /* large */
	if (!job_record_find(&record, l->unit.name, l->unit.directory))
		return 0;
	return vt_fail(fail, -EBUSY, "a job may still need it; finish that first: `%s`",
		       record.job.command);
}

/* The definition of an old copy goes with it. In every other case the unit's VM is a user too. */
static int check_no_vm(virConnectPtr conn, const struct leftover *l, struct vt_fail *fail)
{
	struct vt_unitconf unit = l->unit;
	if (l->kind != LEFTOVER_OLD_COPY)
		unit.domain[0] = '\0';
	return vm_check_no_dependent(conn, &unit, l->path, fail);
}

static int check(virConnectPtr conn, const struct leftover *l, struct vt_fail *fail)
{
	if (l->kind == LEFTOVER_FORMER_DISK &&
	    vt_stamp_file(0, l->path) == vt_stamp_file(0, l->unit.store))
		return vt_fail(fail, -EBUSY, "it is mounted as the unit's present store");
	if (check_no_job(l, fail) < 0 || check_no_vm(conn, l, fail) < 0)
		return fail->code;
	return check_closed(l, fail);
}

/* In the store the files are a leftover whatever is missing of them. */
static int delete_old_copy(virConnectPtr conn, const struct leftover *l, struct vt_fail *fail)
{
	char aside[DIR_PATH_MAX];
	virDomainPtr dom = unit_find_domain(conn, &l->unit);
	int rc = unit_undefine(dom, fail);
	if (dom)
		virDomainFree(dom);
	if (rc < 0)
		return rc;
	if (destroy_keep_as(&(struct destroy_job){.conf = l->unit}, l->path, "data", aside) < 0)
		return dir_remove_tree(l->path, fail);
	return dir_remove_tree(aside, fail);
}

/* The unit's directory there is an empty mount point, and immutable. */
static int delete_former_disk(const struct leftover *l, struct vt_fail *fail)
{
	char folder[DIR_PATH_MAX];
	dir_parent(folder, l->unit.directory);
	const char *directory = VT_WORD("%s.old%s", folder, l->unit.directory + strlen(folder));
	dir_immutable(directory, false);
	rmdir(directory);
	return dir_remove_tree(l->path, fail);
}

static int delete_files(virConnectPtr conn, const struct leftover *l, struct vt_fail *fail)
{
	if (l->kind == LEFTOVER_BRANCH)
		return fork_delete(l->path, fail);
	if (l->kind == LEFTOVER_OLD_COPY)
		return delete_old_copy(conn, l, fail);
	if (l->kind == LEFTOVER_FORMER_DISK)
		return delete_former_disk(l, fail);
	return dir_remove_tree(l->path, fail);
}

/* The metadata of an ended unit is never read. It goes with the last thing that it describes. */
static void end_former_store(const struct vt_unitconf *unit)
{
	g_autoptr(GPtrArray) rest = leftovers_find("", unit->name);
	for (unsigned i = 0; i < rest->len; i++)
		if (((const struct leftover *)rest->pdata[i])->is_former)
			return;
	VT_DIR_EACH (entry, unit->store)
		if (g_str_has_prefix(entry.name, "meta.old-"))
			dir_remove_tree(VT_WORD("%s/%s", unit->store, entry.name), NULL);
	if (dir_kind(VT_WORD("%s/meta", unit->store)) == DIR_ABSENT) {
		rmdir(VT_WORD("%s/replaced", unit->store));
		rmdir(unit->store);
	}
	former_forget(unit);
}

static int act(const struct leftover *l, bool deletes, struct vt_fail *fail)
{
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (!conn)
		return vt_fail(fail, -EIO, "libvirt does not say whether a VM uses it: %s",
			       virGetLastErrorMessage());
	int rc = check(conn, l, fail);
	if (rc == 0 && deletes)
		rc = delete_files(conn, l, fail);
	if (rc == 0 && deletes && l->is_former)
		end_former_store(&l->unit);
	virConnectClose(conn);
	return rc;
}

int leftover_check(const struct leftover *l, struct vt_fail *fail)
{
	return act(l, false, fail);
}

int leftover_delete(const struct leftover *l, struct vt_fail *fail)
{
	return act(l, true, fail);
}
