// SPDX-License-Identifier: GPL-2.0-or-later
/* Chooses and fetches the files of a restore, from a repository or from a directory. */
#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backup/segments/join.h"
#include "backup/segments/unpack.h"
#include "base/data/rate.h"
#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/files/space.h"
#include "base/paths.h"
#include "base/marks/task.h"
#include "commands/job/room.h"
#include "commands/backups/restore/restore.h"
#include "cluster/errand/secret.h"
#include "vm/running/secrets.h"
#include "vm/definition/tuning.h"
#include "vm/running/connect.h"
#include "commands/job/phase.h"

#define COPY_MS (7 * 24 * 3600 * 1000)

static enum exit_code choose_point(struct restore *r)
{
	struct vt_fail fail = {};
	int rc = backup_conf_load(&r->backups.conf, VT_BACKUP_CONF, &fail);
	if (rc == -ENOENT && r->backups.conf.declined)
		return job_fail(r->job, "%s", fail.text);
	if (rc == -ENOENT || (rc == 0 && r->backups.conf.engine == BACKUP_COMMAND))
		return job_fail(r->job,
				VT_BACKUP_CONF
				" on %s names no repository; run `vmtwin backup --init --existing "
				"--borg ADDRESS`, or give a directory with the backup's files with "
				"--from",
				r->job->self);
	if (rc == 0)
		rc = backup_find(&r->backups, r->unit, r->point_name, &r->point, &fail);
	const struct backup_vm vm = backup_vm_of(r->unit);
	if (rc == 0 && !r->as && !backup_is_of(&r->point, &vm) && (r->point.uuid[0] || !vm.uuid[0]))
		return job_fail(r->job,
				"%s is a backup of another VM; add --as NAME to make a new VM of "
				"it, or see `%s`",
				r->point.name, VT_SHELL("vmtwin", "backup", "--list", r->unit));
	r->bytes = r->point.data_bytes;
	if (rc != 0)
		return job_fail(r->job, "%s", fail.text);
	return EX_DONE;
}

static bool has_definition(const char *directory)
{
	VT_DIR_EACH (e, directory)
		if (fnmatch("*.xml", e.name, 0) == 0)
			return true;
	return false;
}

static enum exit_code inspect_directory(struct restore *r)
{
	struct vt_fail fail = {};
	struct tree tree;
	if (!has_definition(r->from) && !has_definition(VT_WORD("%s/" BACKUP_FILES, r->from)))
		return job_fail(r->job,
				"%s has no VM's definition; --from takes a VM's files. A "
				"repository of borg or restic is named in " VT_BACKUP_CONF,
				r->from);
	g_autofree char *above = g_path_get_dirname(r->from);
	if (join_is_needed(above) && strcmp(strrchr(r->from, '/'), "/" BACKUP_FILES) == 0)
		return job_fail(r->job,
				"the disks of this backup are in %s/" SEGMENTS_FOLDER
				"; give --from the directory %s",
				above, above);
	int rc = tree_scan_linked(&tree, r->from, &fail);
	r->bytes = tree.bytes;
	tree_free(&tree);
	if (rc < 0)
		return job_fail(r->job, "%s", fail.text);
	return EX_DONE;
}

enum exit_code restore_choose(struct restore *r)
{
	enum exit_code code;
	if (r->from[0])
		code = inspect_directory(r);
	else
		code = choose_point(r);
	snprintf(r->backup->source, sizeof r->backup->source, "%.*s", VT_PATH_MAX - 1,
		 r->from[0] ? r->from : r->point.name);
	snprintf(r->backup->unit, sizeof r->backup->unit, "%s", r->unit);
	return code;
}

bool restore_is_same(const struct restore *r, const struct job_backup *earlier)
{
	size_t len = strlen(earlier->source), end = r->point_name ? strlen(r->point_name) : 0;
	if (strcmp(earlier->unit, r->unit) != 0)
		return false;
	if (r->from[0])
		return strcmp(r->from, earlier->source) == 0;
	return !r->point_name ||
	       (end <= len && strcmp(earlier->source + len - end, r->point_name) == 0);
}

struct fetching {
	struct restore *r;
	const char *into;
	struct vt_rate rate;
	struct job_bar bar;
	uint64_t due_ns;
};

static int show(void *ctx, struct vt_fail *fail)
{
	struct fetching *f = ctx;
	struct tree tree;
	uint64_t total = f->r->bytes, now_ns = vt_boottime_ns();
	struct vt_space space;
	if (job_is_cancelled())
		return vt_fail(fail, -EINTR, "it was cancelled");
	/* Guests may have grown since the room was checked. */
	if (vt_space_at(f->into, &space) && !vt_space_fits(&space, 0))
		return vt_fail(fail, -ENOSPC,
			       "the rest of the free space is needed by the running VMs; make "
			       "room");
	if (total == 0 || tree_scan_linked(&tree, f->into, NULL) < 0)
		return 0;
	uint64_t done = tree.bytes < total ? tree.bytes : total - 1;
	tree_free(&tree);
	vt_rate_note(&f->rate, now_ns, done);
	const struct vt_progress now = {(long)(done * 100 / total),
					vt_rate_left_s(&f->rate, now_ns, total - done), total, done,
					vt_rate_per_s(&f->rate, now_ns)};
	job_bar_show(&f->bar, f->r->job->subject, &now);
	vt_task_show(f->r->task, &now);
	return 0;
}

static int show_each_second(void *ctx, struct vt_fail *fail)
{
	struct fetching *f = ctx;
	if (vt_boottime_ns() < f->due_ns)
		return 0;
	f->due_ns = vt_boottime_in_ms(1000);
	return show(f, fail);
}

static enum exit_code copy(struct restore *r, const char *from, const char *into)
{
	return job_run(r->job, COPY_MS,
		       ARGV("/bin/cp", "-RPT", "--sparse=always",
			    "--preserve=mode,ownership,timestamps", "--", from, into));
}

/* The directory has a backup that was extracted by hand, or only the VM's files. */
static enum exit_code get_from_directory(struct fetching *f)
{
	struct restore *r = f->r;
	struct vt_fail fail = {};
	if (access(VT_WORD("%s/" BACKUP_UNIT_FILE, r->from), F_OK) != 0 ||
	    dir_kind(VT_WORD("%s/" BACKUP_FILES, r->from)) != DIR_FILLED)
		return copy(r, r->from, VT_WORD("%s/" BACKUP_FILES, f->into));
	if (!join_is_needed(r->from))
		return copy(r, r->from, f->into);
	VT_DIR_EACH (e, r->from)
		if (strcmp(e.name, SEGMENTS_FOLDER) != 0 &&
		    copy(r, VT_WORD("%s/%s", r->from, e.name), VT_WORD("%s/%s", f->into, e.name)) !=
			EX_DONE)
			return EX_FAILED;
	int rc = unpack_directory(r->from, f->into, show_each_second, f, &fail);
	job_bar_end(&f->bar);
	if (rc < 0)
		return job_fail(r->job, "%s cannot be restored: %s", r->from, fail.text);
	return EX_DONE;
}

/* Fetches the files, so that `into` has the layout of a backup, with whole files. */
static enum exit_code get(struct restore *r, const char *into)
{
	struct vt_fail fail = {};
	struct fetching f = {.r = r, .into = into};
	job_print(r->job, "fetching %s", r->backup->source);
	if (r->from[0])
		return get_from_directory(&f);
	r->backups.tick = &(struct backup_tick){show, &f};
	struct errand_group reader = {.cpg = NULL};
	claim_mark_reader(&reader, VT_WORD("the restore of %s", r->unit));
	int rc = backup_fetch(&r->backups, &r->point, into, &fail);
	errand_group_leave(&reader);
	r->backups.tick = NULL;
	job_bar_end(&f.bar);
	if (rc < 0)
		return job_fail(r->job, "%s", fail.text);
	return EX_DONE;
}

static void define_secrets_on(struct job *job, const char *host, const char *encrypted)
{
	char said[512];
	if (errand_ask_into(ERRAND(host, "secrets", "", .text = encrypted), said, sizeof said) != 0)
		job_print(job, "libvirt on %s lacks a key of the backup: %s", host,
			  g_strchomp(said));
}

/* The checks that follow say what a host lacks, so a failure does not end the restore. */
static void define_secrets(struct job *job, const char *fetched)
{
	g_autofree char *text = g_malloc(VM_SECRETS_MAX);
	const char *path = VT_WORD("%s/" BACKUP_SECRETS, fetched);
	if (vt_read_file(path, text, VM_SECRETS_MAX, NULL) < 0)
		return;
	unlink(path);
	g_autofree char *encrypted = errand_encrypt(VT_AUTHKEY, text);
	define_secrets_on(job, job->self, encrypted);
	if (job_is_online(job, job_other_node(job)))
		define_secrets_on(job, job->other, encrypted);
}

static unsigned own_qemu_major(void)
{
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	unsigned major = vm_common_qemu_major(conn);
	if (conn)
		virConnectClose(conn);
	return major;
}

/* Whoever finishes the job needs no source, which the other host may not have. */
static enum exit_code enter_protecting(const struct restore *r)
{
	const char *words[8] = {"restore", r->unit}, **next = words + 2;
	if (r->as) {
		*next++ = "--as";
		*next++ = r->as;
	}
	if (r->directory) {
		*next++ = "--directory";
		*next = r->directory;
	}
	job_record_set_words(&r->job->record, words);
	return job_phase(r->job, VT_RESTORE_NEW_PROTECTING);
}

/* Each run fetches into a directory of its own, which the engine of a killed run does not know. */
static enum exit_code fetch_into(struct restore *r, struct restore_files *files, const char *work,
				 const char *ready)
{
	struct vt_fail fail = {};
	char part[DIR_PATH_MAX], at[DIR_PATH_MAX];
	int rc = dir_make(work, 0700);
	if (rc == 0)
		rc = dir_join(part, work, "part-XXXXXX");
	if (rc == 0 && !mkdtemp(part))
		rc = -errno;
	else if (rc == 0)
		rc = dir_join(at, part, BACKUP_FILES);
	if (rc < 0)
		return job_fail(r->job, "cannot make a directory in %s: %s", work, strerror(-rc));
	if (get(r, part) != EX_DONE)
		return EX_FAILED;
	define_secrets(r->job, part);
	if (files->new_vm && dir_kind(at) == DIR_FILLED)
		rename(VT_WORD("%s/" BACKUP_UNIT_FILE, part),
		       VT_WORD("%s/" BIRTH_OLD_SETTINGS, at));
	struct restore_files prepared = *files;
	const struct backup_vm vm = backup_vm_of(r->unit);
	prepared.at = at;
	prepared.uuid = vm.uuid;
	prepared.qemu_major = own_qemu_major();
	if (restore_prepare(&prepared, &fail) < 0)
		return job_fail(r->job, "%s", fail.text);
	memcpy(r->backup->domain, prepared.domain, sizeof r->backup->domain);
	if (files->new_vm && enter_protecting(r) != EX_DONE)
		return EX_FAILED;
	rc = dir_move(at, ready, false);
	if (rc < 0)
		return job_fail(r->job, "cannot make %s: %s", ready, strerror(-rc));
	return EX_DONE;
}

enum exit_code restore_fetch(struct restore *r, const struct vt_unitconf *conf,
			     enum vt_job_phase fetching, struct restore_files *files,
			     const char *work, const char *ready)
{
	struct vt_fail fail = {};
	if (r->from[0] && (vt_path_within(work, r->from) || vt_path_within(r->from, work)))
		return job_fail(r->job,
				"%s cannot be restored from, because the copy is made in %s",
				r->from, work);
	if (dir_kind(work) != DIR_ABSENT && dir_remove_tree(work, &fail) < 0)
		return job_fail(r->job, "%s", fail.text);
	if (room_check(r->job, &(struct room_need){conf, "the backup", r->bytes, r->bytes}) !=
	    EX_DONE)
		return EX_FAILED;
	if (fetching != VT_PHASE_NONE && job_phase(r->job, fetching) != EX_DONE)
		return EX_FAILED;
	job_cancel_by_failure();
	enum exit_code code = fetch_into(r, files, work, ready);
	if (code != EX_DONE)
		dir_remove_tree(work, &fail);
	return code;
}
