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

#include "base/files/dir.h"
#include "vm/unit/tree.h"
#include "vm/running/qemu_proc.h"

/* The most open files, of all processes, that are inspected. With more, the check refuses. */
#define INSPECTED_FILES_MAX 4000000

/* The search for a user of one tree. */
struct scan {
	struct tree tree;
	const char *dir;
	pid_t own; /* of a mount: the QEMU that may use it */
	struct vt_fail *fail;
	int rc; /* 0 until something is found */
};

/* One walk through all open files serves any number of trees. */
struct walk {
	struct scan *first, *end;
	unsigned long inspected_files;
};

static int by_number(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
	return x < y ? -1 : x > y;
}

/* This never waits for a file server. It fails for a file that was closed meanwhile. */
static bool identify(int dir, const char *name, struct statx *st)
{
	return statx(dir, name, AT_STATX_DONT_SYNC, STATX_INO | STATX_TYPE, st) == 0;
}

/* A tree without inodes stands for all regular files of its device. */
static bool of_tree(const struct tree *t, const struct statx *st)
{
	uint64_t inode = st->stx_ino;
	if (st->stx_dev_major != t->dev_major || st->stx_dev_minor != t->dev_minor)
		return false;
	if (!t->inode)
		return S_ISREG(st->stx_mode);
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
	if (!l->tree.inode && (serves_vm(program) || strtol(pid, NULL, 10) == l->own))
		return 0;
	return vt_fail(l->fail, -EBUSY,
		       "%s is in use: process %s (%s) has %s%s; end it first; if it is a VM, "
		       "`virsh list --uuid --name` shows its UUID, and `virsh shutdown UUID` stops "
		       "it",
		       l->dir, pid, program, how, target);
}

static void inspect_link(const struct walk *w, int dir, const char *pid, const char *name,
			 const char *how)
{
	struct statx st;
	if (!identify(dir, name, &st))
		return;
	for (struct scan *l = w->first; l < w->end; l++)
		if (l->rc == 0 && of_tree(&l->tree, &st))
			l->rc = report_user(l, dir, pid, name, how);
}

static void inspect_process(struct walk *w, int proc, const char *pid)
{
	int process = openat(proc, pid, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (process < 0)
		return;
	inspect_link(w, process, pid, "cwd", "its working directory there: ");
	/* There are none if it has ended meanwhile, or is a kernel thread. */
	VT_DIR_EACH_AT (e, process, "fd", NULL) {
		if (++w->inspected_files > INSPECTED_FILES_MAX)
			break;
		inspect_link(w, e.dir, pid, e.name, "open: ");
	}
	close(process);
}

/* Loop devices hold files open without any process. */
static void inspect_loop_device(const struct walk *w, const char *device)
{
	char name[300], backing[4096] = "";
	struct statx st;
	snprintf(name, sizeof name, "/sys/block/%s/loop/backing_file", device);
	FILE *f = fopen(name, "re");
	if (!f)
		return;
	bool got = fgets(backing, sizeof backing, f) != NULL;
	fclose(f);
	backing[strcspn(backing, "\n")] = '\0';
	if (!got || !identify(AT_FDCWD, backing, &st))
		return;
	for (struct scan *l = w->first; l < w->end; l++)
		if (l->rc == 0 && of_tree(&l->tree, &st))
			l->rc = vt_fail(l->fail, -EBUSY,
					"%s is in use: /dev/%s is a loop device of %.200s; detach "
					"it first: `losetup -d /dev/%s`",
					l->dir, device, backing, device);
}

static int check_walk(const struct walk *w, const struct scan *l, int error)
{
	if (w->inspected_files > INSPECTED_FILES_MAX)
		return vt_fail(l->fail, -EOVERFLOW,
			       "there are more than %d open files on this host, so it is not "
			       "certain that nobody uses %s; try again when there are fewer",
			       INSPECTED_FILES_MAX, l->dir);
	if (error)
		return vt_fail(l->fail, error,
			       "cannot read /proc: %s; so it is not certain that nobody uses %s",
			       strerror(-error), l->dir);
	return 0;
}

static void inspect_all(struct scan *scans, unsigned count)
{
	struct walk w = {.first = scans, .end = scans + count};
	int error = 0;
	if (count == 0)
		return;
	VT_DIR_EACH_AT (e, AT_FDCWD, "/proc", &error) {
		long pid = strtol(e.name, NULL, 10);
		if (pid > 0 && pid != getpid())
			inspect_process(&w, e.dir, e.name);
	}
	VT_DIR_EACH (e, "/sys/block")
		if (strncmp(e.name, "loop", 4) == 0)
			inspect_loop_device(&w, e.name);
	for (struct scan *l = w.first; l < w.end; l++)
		if (l->rc == 0)
			l->rc = check_walk(&w, l, error);
}

int tree_check_unused(const struct tree *tree, const char *dir, struct vt_fail *fail)
{
	struct scan scan = {.tree = *tree, .dir = dir, .fail = fail};
	inspect_all(&scan, 1);
	return scan.rc;
}

/* Returns false if nothing is mounted there. */
static bool scan_of_mount(struct scan *scan, const char *mount, const char *domain,
			  struct vt_fail *fail)
{
	struct statx st;
	if (statx(AT_FDCWD, mount, AT_STATX_DONT_SYNC, 0, &st) < 0 ||
	    !(st.stx_attributes & STATX_ATTR_MOUNT_ROOT))
		return false;
	*scan =
	    (struct scan){.tree = {.dev_major = st.stx_dev_major, .dev_minor = st.stx_dev_minor},
			  .dir = mount,
			  .own = qemu_proc_find(domain),
			  .fail = fail};
	return true;
}

int tree_check_unused_by_others(const char *mount, const char *domain, struct vt_fail *fail)
{
	struct scan scan;
	if (!scan_of_mount(&scan, mount, domain, fail))
		return 0;
	inspect_all(&scan, 1);
	return scan.rc;
}

void tree_find_other_users(const struct vt_unitconf *units, unsigned count, struct vt_fail *found)
{
	struct scan scans[VT_UNITS_MAX];
	unsigned mounted = 0;
	for (unsigned i = 0; i < count; i++) {
		found[i] = (struct vt_fail){};
		mounted +=
		    scan_of_mount(&scans[mounted], units[i].directory, units[i].domain, &found[i]);
	}
	inspect_all(scans, mounted);
}
