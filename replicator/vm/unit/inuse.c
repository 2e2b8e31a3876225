// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Finds the processes that have files of a tree open. Files are compared by inode, not by name,
 * because QEMU sees them through a mount namespace of its own, where the names differ.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/dir.h"
#include "vm/unit/tree.h"
#include "vm/running/qemu_proc.h"

/* The most open files, of all processes, that are inspected. With more, the check refuses. */
#define INSPECTED_FILES_MAX 4000000

struct scan {
	const struct tree *tree;
	const char *dir;
	pid_t own; /* of a mount: the QEMU that may use it */
	unsigned long inspected_files;
	struct vt_fail *fail;
};

static int by_number(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
	return x < y ? -1 : x > y;
}

/*
 * Returns true if the link `name` in the /proc directory dir leads to a file of the tree. A tree
 * without inodes stands for all regular files of its device. This never waits for a file server.
 */
static bool of_tree(const struct tree *t, int dir, const char *name)
{
	struct statx st;
	if (statx(dir, name, AT_STATX_DONT_SYNC, STATX_INO | STATX_TYPE, &st) < 0)
		return false; /* closed meanwhile */
	uint64_t inode = st.stx_ino;
	if (st.stx_dev_major != t->dev_major || st.stx_dev_minor != t->dev_minor)
		return false;
	if (!t->inode)
		return S_ISREG(st.stx_mode);
	return bsearch(&inode, t->inode, t->count, sizeof inode, by_number) != NULL;
}

/* These programs end, or close the files, together with the VM or a moment after it. */
static bool serves_vm(const char *program)
{
	static const char *const names[] = {"swtpm",	     "virtiofsd",   "virtlogd",
					    "libvirtd",	     "virtqemud",   "vm",
					    "vmtwin-follow", "vmtwin-ready"};
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		if (strcmp(program, names[i]) == 0)
			return true;
	return false;
}

static int report_user(const struct scan *l, int dir, const char *pid, const char *name,
		       const char *how)
{
	char program[64] = "?", target[256] = "?", path[64];
	ssize_t n = readlinkat(dir, name, target, sizeof target - 1);
	target[n > 0 ? n : 1] = '\0';
	snprintf(path, sizeof path, "/proc/%.10s/comm", pid);
	FILE *f = fopen(path, "re");
	if (f) {
		if (fgets(program, sizeof program, f))
			program[strcspn(program, "\n")] = '\0';
		fclose(f);
	}
	if (!l->tree->inode && (serves_vm(program) || strtol(pid, NULL, 10) == l->own))
		return 0;
	return vt_fail(l->fail, -EBUSY,
		       "%s is in use: process %s (%s) has %s%s; end it first; if it is a VM, "
		       "`virsh list --uuid --name` shows its UUID, and `virsh shutdown UUID` stops "
		       "it",
		       l->dir, pid, program, how, target);
}

static int inspect_files(struct scan *l, int process, const char *pid)
{
	int rc = 0;
	/* There are none if it has ended meanwhile, or is a kernel thread. */
	VT_DIR_EACH_AT (e, process, "fd", NULL) {
		if (++l->inspected_files > INSPECTED_FILES_MAX)
			rc = vt_fail(l->fail, -EOVERFLOW,
				     "there are more than %d open files on this host, so it is not "
				     "certain that nobody uses %s; try again when there are fewer",
				     INSPECTED_FILES_MAX, l->dir);
		else if (of_tree(l->tree, e.dir, e.name))
			rc = report_user(l, e.dir, pid, e.name, "open: ");
		if (rc != 0)
			break;
	}
	return rc;
}

static int inspect_process(struct scan *l, int proc, const char *pid)
{
	int process = openat(proc, pid, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (process < 0)
		return 0;
	int rc = 0;
	if (of_tree(l->tree, process, "cwd"))
		rc = report_user(l, process, pid, "cwd", "its working directory there: ");
	if (rc == 0)
		rc = inspect_files(l, process, pid);
	close(process);
	return rc;
}

/* Loop devices hold files open without any process. */
static int inspect_loop_devices(const struct scan *l)
{
	VT_DIR_EACH (e, "/sys/block") {
		char name[300], backing[4096] = "";
		if (strncmp(e.name, "loop", 4) != 0)
			continue;
		snprintf(name, sizeof name, "/sys/block/%s/loop/backing_file", e.name);
		FILE *f = fopen(name, "re");
		if (!f)
			continue;
		bool got = fgets(backing, sizeof backing, f) != NULL;
		fclose(f);
		backing[strcspn(backing, "\n")] = '\0';
		if (got && of_tree(l->tree, AT_FDCWD, backing))
			return vt_fail(l->fail, -EBUSY,
				       "%s is in use: /dev/%s is a loop device of %.200s; detach "
				       "it first: `losetup -d /dev/%s`",
				       l->dir, e.name, backing, e.name);
	}
	return 0;
}

static int inspect_all(struct scan l)
{
	int error = 0;
	VT_DIR_EACH_AT (e, AT_FDCWD, "/proc", &error) {
		long pid = strtol(e.name, NULL, 10);
		if (pid <= 0 || pid == getpid())
			continue;
		int rc = inspect_process(&l, e.dir, e.name);
		if (rc != 0)
			return rc;
	}
	if (error)
		return vt_fail(l.fail, error,
			       "cannot read /proc: %s; so it is not certain that nobody uses %s",
			       strerror(-error), l.dir);
	return inspect_loop_devices(&l);
}

int tree_check_unused(const struct tree *tree, const char *dir, struct vt_fail *fail)
{
	return inspect_all((struct scan){.tree = tree, .dir = dir, .fail = fail});
}

int tree_check_unused_by_others(const char *mount, const char *domain, struct vt_fail *fail)
{
	struct statx st;
	if (statx(AT_FDCWD, mount, AT_STATX_DONT_SYNC, 0, &st) < 0 ||
	    !(st.stx_attributes & STATX_ATTR_MOUNT_ROOT))
		return 0;
	const struct tree all = {.dev_major = st.stx_dev_major, .dev_minor = st.stx_dev_minor};
	return inspect_all(
	    (struct scan){.tree = &all, .dir = mount, .own = qemu_proc_find(domain), .fail = fail});
}
