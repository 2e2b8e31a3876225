// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin verify --undo: writes the bytes that a repair has replaced through the unit's directory,
 * so both hosts get them. It overwrites only what that repair has left, and so it can be repeated.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include <xxhash.h>

#include "commands/job/ask.h"
#include "commands/job/beneath.h"
#include "commands/job/elsewhere.h"
#include "commands/inspect/verify.h"
#include "vm/running/qemu_proc.h"
#include "vm/unit/dirs.h"
#include "protocol/wire/compare.h"
#include "commands/job/gate.h"

struct undo {
	struct job job;
	struct vt_unitconf conf;
	int kept, unit; /* directories */
	struct compare_repair repair;
	uint8_t old[COMPARE_REPAIR_LENGTH_MAX],
	    now[COMPARE_REPAIR_LENGTH_MAX + COMPARE_REPAIR_BLOCK];
};

static size_t read_file(int dir, const char *name, void *out, size_t cap)
{
	int fd = openat(dir, name, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return 0;
	ssize_t n = read(fd, out, cap);
	close(fd);
	return n > 0 ? (size_t)n : 0;
}

/*
 * Loads a repair's record and its replaced bytes. They are checked, because they are stored on the
 * disk that is under suspicion.
 */
static enum exit_code load(struct undo *u, const char *record)
{
	uint8_t bytes[COMPARE_REPAIR_MAX];
	const char *number = VT_WORD("%.*s", (int)strcspn(record, "."), record);
	struct vt_rbuf r;
	size_t length = read_file(u->kept, record, bytes, sizeof bytes);
	vt_rbuf_init(&r, bytes, length);
	if (compare_get_repair(&u->repair, &r) == 0 &&
	    read_file(u->kept, number, u->old, sizeof u->old) == u->repair.length &&
	    XXH3_64bits(u->old, u->repair.length) == u->repair.old_sum)
		return EX_DONE;
	return job_fail(&u->job,
			"the kept bytes with number %s are damaged; copy the files %s and %s from "
			"the same directory of the other host",
			number, number, record);
}

/*
 * Writes the replaced bytes back. Returns 1 if the range is now as it was before the repair, 0 if
 * it was written since and is left alone, or a negative errno.
 */
static int write_back(struct undo *u, int fd)
{
	const struct compare_repair *r = &u->repair;
	size_t before = r->offset % COMPARE_REPAIR_BLOCK,
	       blocks = howmany(before + r->length, COMPARE_REPAIR_BLOCK) * COMPARE_REPAIR_BLOCK;
	memset(u->now, 0, blocks);
	ssize_t n = pread(fd, u->now, blocks, (off_t)(r->offset - before));
	if (n < 0)
		return -errno;
	if ((size_t)n < before + r->length || (XXH3_64bits(u->now, blocks) != r->new_sum &&
					       memcmp(u->now + before, u->old, r->length) != 0))
		return 0;
	job_begin_change(&u->job);
	n = pwrite(fd, u->old, r->length, (off_t)r->offset);
	if (n < 0 || fdatasync(fd) < 0)
		return -errno;
	if (n != r->length)
		return -ENOSPC;
	return 1;
}

static enum exit_code put_back(struct undo *u)
{
	struct compare_repair *r = &u->repair;
	int fd = beneath_open_writable(u->unit, r->file);
	int rc = fd;
	if (fd >= 0) {
		rc = write_back(u, fd);
		close(fd);
	}
	vt_replace_control_chars(r->file);
	if (rc < 0 && rc != -ENOENT)
		return job_fail(&u->job, "%s cannot be written: %s", r->file, strerror(-rc));
	const char *outcome = "put back";
	if (rc == 0)
		outcome = "left as it is, because it was written since";
	else if (rc < 0)
		outcome = "left out, because the file is gone";
	job_print(&u->job, "%s, offset %llu, length %u: %s", r->file, (unsigned long long)r->offset,
		  r->length, outcome);
	return EX_DONE;
}

static enum exit_code need_stopped_here(struct undo *u)
{
	struct status_overview overview;
	const char *name = u->conf.name;
	const struct status_unit *unit = job_overview(&overview, name);
	if (unit && status_is_primary(&unit->host[1])) {
		job_fail(&u->job, "%s has the VM's files now; try again", unit->host[1].name);
		return EX_ELSEWHERE;
	}
	if (!unit || !status_is_primary(&unit->host[0]))
		return job_fail(&u->job, "no host can write its files now; see `vmtwin status %s`",
				name);
	if (qemu_proc_find(u->conf.domain) != 0)
		return job_fail(&u->job,
				"its disks must not change under the running VM; run `vmtwin stop "
				"%s` first",
				name);
	return EX_DONE;
}

static int is_record(const struct dirent *e)
{
	return fnmatch("*" COMPARE_REPAIR_SUFFIX, e->d_name, 0) == 0;
}

static enum exit_code ask(const char *unit, bool yes)
{
	if (!job_is_relayed())
		puts("These ranges will get those bytes again on both hosts, unless they were "
		     "written since.");
	return ask_confirmation(unit, yes);
}

/* Only the primary is sure to have the list, so a person sees that host's before the question. */
static enum exit_code undo_elsewhere(const struct vt_call *call, const char *name, bool yes)
{
	enum exit_code code = EX_DONE;
	if (!yes)
		code = elsewhere_run(call, ARGV("verify", call->unit, "--undo", name));
	if (code == EX_DONE)
		code = ask(call->unit, yes);
	if (code != EX_DONE)
		return code;
	return elsewhere_run(call, ARGV("verify", call->unit, "--undo", name, "--yes"));
}

static enum exit_code undo_all(struct undo *u, struct dirent **records, int count, bool yes)
{
	enum exit_code code = need_stopped_here(u);
	for (int i = 0; i < count && code == EX_DONE; i++)
		code = load(u, records[i]->d_name);
	if (code != EX_DONE)
		return code;
	if (job_is_relayed() && !yes)
		return EX_DONE; /* the other host asks */
	code = ask(u->conf.name, yes);
	if (code != EX_DONE || job_detach(&u->job, &code) || !gate_pass(&u->job, &code))
		return code;
	code = need_stopped_here(u);
	if (code != EX_DONE)
		return code;
	u->unit = open(u->conf.directory, O_PATH | O_CLOEXEC);
	for (int i = 0; i < count && code == EX_DONE; i++) {
		code = load(u, records[i]->d_name);
		if (code == EX_DONE)
			code = put_back(u);
	}
	close(u->unit);
	if (code == EX_DONE)
		job_print(&u->job, "to start the VM, run `vmtwin start %s`", u->conf.name);
	return code;
}

enum exit_code verification_undo(const struct vt_call *call, const struct verification_kept *kept,
				 bool yes)
{
	static struct undo u; /* large */
	char path[DIR_PATH_MAX];
	struct dirent **records = NULL;
	if (!vt_given(call, "unit-dir") && elsewhere_is_primary(call))
		return undo_elsewhere(call, kept->name, yes);
	enum exit_code code = verification_show(call->unit, kept, path);
	if (code != EX_DONE)
		return code;
	vt_unitconf_load(&u.conf, kept->unit_dir, call->unit, NULL);
	if (gate_open(&u.job, call, VT_JOB_UNDO_REPAIR) != EX_DONE)
		return EX_BAD_USAGE;
	u.kept = open(path, O_PATH | O_CLOEXEC);
	int count = scandir(path, &records, is_record, versionsort);
	job_begin_without_cluster(&u.job);
	if (count > 0)
		code = undo_all(&u, records, count, yes);
	else
		code = job_fail(&u.job,
				"%s has only whole files, or ranges that an older "
				"release has kept; copy what you need by hand",
				path);
	while (count > 0)
		free(records[--count]);
	free(records);
	close(u.kept);
	return gate_close(&u.job, code);
}
