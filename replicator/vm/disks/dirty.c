// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/dirty.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/ready/conditions.h"
#include "base/text/advice.h"
#include "base/text/shell.h"
#include "vm/files/seal.h"

#define POLL_MS 100
#define ONLY_LEAKS 3	      /* an exit code of qemu-img check */
#define SAID_MAX (256u << 20) /* QEMU prints a line for each wrong count */

/* ---- finding them ---------------------------------------------------------------------------- */

/* libvirt puts an overlay of its own on a transient disk. */
static bool is_opened_for_writing(const struct vt_layer *l)
{
	return l->copy || (l->depth == 0 && l->disk->written && !l->disk->transient);
}

enum vm_dirt vm_dirt_of(const struct vt_layer *l, bool in_job)
{
	if (!l->qcow2 || is_opened_for_writing(l))
		return VM_CLEAN;
	bool marked = l->head.dirty && !in_job;
	bool sealed = l->place == VT_IN_UNIT && vm_is_sealed(l->now);
	bool is_for_person =
	    l->place != VT_IN_UNIT || l->head.data_file || l->head.encrypted || l->head.corrupt;
	if (!is_for_person)
		return marked || sealed ? VM_DIRTY : VM_CLEAN;
	/* A person's repair clears the marks, but leaves the seal. */
	bool unrepaired = sealed && (l->head.dirty || l->head.corrupt);
	return marked || unrepaired ? VM_DIRTY_FOR_PERSON : VM_CLEAN;
}

const char *vm_dirty_advice(enum vm_dirt dirt, const char *unit, const char *path,
			    char out[VM_DIRTY_ADVICE])
{
	if (dirt == VM_DIRTY)
		vt_message(out, VM_DIRTY_ADVICE, "to restart the VM and repair that, run `%s`",
			   VT_SHELL("vmtwin", "repair-disks", unit));
	else
		vt_message(out, VM_DIRTY_ADVICE,
			   "to repair that, stop each VM that uses the image, and run "
			   "`%s`. " VT_KEY_FOR_CHECK,
			   VT_SHELL("qemu-img", "check", "-r", "all", "-f", "qcow2", path));
	return out;
}

/* ---- changing them --------------------------------------------------------------------------- */

/*
 * Opens an image and locks it. A repair has the lock, and outlives a command that is killed.
 * Returns the descriptor, -ETIMEDOUT if the lock is still taken at end_ns, or another error.
 */
static int open_locked(const char *path, uint64_t end_ns)
{
	int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	for (; flock(fd, LOCK_EX | LOCK_NB) != 0; poll(NULL, 0, POLL_MS))
		if (vt_boottime_ns() >= end_ns) {
			close(fd);
			return -ETIMEDOUT;
		}
	return fd;
}

static int change(const char *path, int (*how)(int fd))
{
	int fd = open_locked(path, 0);
	if (fd < 0)
		return fd;
	int rc = how(fd);
	close(fd);
	return rc;
}

static bool is_writable(const char *path)
{
	struct stat st;
	return stat(path, &st) != 0 || (st.st_mode & (S_IWUSR | S_IWGRP | S_IWOTH));
}

bool vm_dirty_needs_guard(const struct vt_layer *l, enum vm_dirt dirt)
{
	if (l->place != VT_IN_UNIT || !l->qcow2)
		return false;
	if (dirt == VM_CLEAN)
		return vm_is_sealed(l->now);
	return is_writable(l->now);
}

int vm_dirty_guard(const struct vt_layer *l, enum vm_dirt dirt, struct vt_fail *fail)
{
	if (!vm_dirty_needs_guard(l, dirt))
		return 0;
	int rc = change(l->path, dirt == VM_CLEAN ? vm_unseal : vm_seal);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot change the permissions of %s: %s", l->path,
			       strerror(-rc));
	return 0;
}

/* Returns a program's last line, which is cut out of its output. */
static const char *last_line(char *said)
{
	size_t len = said ? strlen(said) : 0;
	while (len > 0 && said[len - 1] == '\n')
		said[--len] = '\0';
	if (len == 0)
		return "it gives no reason";
	const char *newline = strrchr(said, '\n');
	return newline ? newline + 1 : said;
}

/* Runs one of QEMU's programs, which inherits the image and its lock in fd. */
static int run(const char *const argv[], int fd, uint64_t end_ns, struct vt_fail *fail)
{
	struct vt_captured_output said = {.output = NULL};
	const struct vt_run how = {.output = VT_DROP,
				   .errors = VT_CAPTURE,
				   .whole = &said,
				   .cap = SAID_MAX,
				   .keep_fd = fd};
	int code = vt_run_with(argv, vt_ms_until(end_ns), &how);
	int rc = 0;
	if (code < 0)
		rc = vt_fail(fail, code, "%s: %s", argv[0], strerror(-code));
	else if (code != 0 && code != ONLY_LEAKS)
		rc = vt_fail(fail, -EIO, "%s says: %.300s", argv[0], last_line(said.output));
	free(said.output);
	free(said.errors);
	return rc;
}

/*
 * A writable open rebuilds the counts, and leaves the image marked if it fails, which
 * `qemu-img check -r` does not. But only the latter tells whether damage remains. Neither may open
 * the backing file.
 */
static int rebuild_counts(int fd, uint64_t end_ns, struct vt_fail *fail)
{
	const char *image = VT_WORD("json:{\"driver\":\"qcow2\",\"backing\":null,\"file\":"
				    "{\"driver\":\"file\",\"filename\":\"/proc/self/fd/%d\"}}",
				    fd);
	int rc = vm_seal(fd);
	if (rc == 0)
		rc = vm_seal_hold_time(fd);
	if (rc < 0)
		return vt_fail(fail, rc, "its attributes cannot be written: %s", strerror(-rc));
	if (run(ARGV(VT_QEMU_IO, "-c", "flush", image), fd, end_ns, fail) < 0)
		return fail->code;
	return run(ARGV("/usr/bin/qemu-img", "check", "-r", "all", image), fd, end_ns, fail);
}

static int repair(const char *path, int limit_ms, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	int fd = open_locked(path, end_ns);
	if (fd < 0)
		return vt_fail(fail, fd, "%s", strerror(-fd));
	int rc = rebuild_counts(fd, end_ns, fail);
	close(fd);
	/* The lock is taken anew, because a program that was killed may still be in a write. */
	if (rc < 0) {
		change(path, vm_seal_release_time);
		return rc;
	}
	rc = change(path, vm_unseal);
	if (rc < 0)
		return vt_fail(fail, rc, "its attributes cannot be written: %s", strerror(-rc));
	return 1;
}

int vm_dirty_repair(const struct vt_layer *l, int limit_ms, struct vt_fail *fail)
{
	enum vm_dirt dirt = vm_dirt_of(l, false);
	if (dirt != VM_DIRTY) {
		if (vm_dirty_guard(l, dirt, fail) < 0)
			return fail->code;
		if (dirt == VM_CLEAN)
			return 0;
		return vt_fail(fail, -EPERM,
			       "vmtwin repairs no image that is outside the unit, encrypted or "
			       "corrupt, or has a data file");
	}
	int rc = repair(l->path, limit_ms, fail);
	if (rc == -ETIMEDOUT)
		return vt_fail(fail, rc, "its repair takes more than %d s", limit_ms / 1000);
	return rc;
}
