// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs one drill on this host: opens the files to boot, and prints and records the result. */
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/repository/mount.h"
#include "backup/segments/join.h"
#include "base/conf/conffile.h"
#include "base/files/dir.h"
#include "base/os/domain_files.h"
#include "base/process/pidfd.h"
#include "base/files/read_file.h"
#include "base/logs/unit_log.h"
#include "base/marks/task.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "commands/backups/drill/drill.h"
#include "commands/failure/fork.h"
#include "backup/drill/drill.h"
#include "backup/drill/end.h"
#include "backup/drill/place.h"
#include "protocol/ipc/ask_worker.h"
#include "commands/backups/view/viewing.h"
#include "vm/trial/launch.h"

#define WORKER_MS 5000

struct source {
	struct job *job;
	struct vt_unitconf conf;
	char files[PATH_MAX + 16], name[sizeof((struct vt_outcome *)0)->source];
	bool counts; /* The site relies on this source, so the result is recorded. */
	struct view view;
	struct backup_mount mount;
	bool has_view, has_mount;
	pid_t joiner; /* of a backup that was extracted by hand; or 0 */
	char joined_at[DIR_PATH_MAX];
	int lock; /* of a branch */
};

/* ---- what is booted -------------------------------------------------------------------------- */

static int load_unit(struct source *s, struct vt_fail *fail)
{
	struct vt_fail why = {.code = 0};
	int rc = vt_unitconf_load(&s->conf, VT_UNIT_DIR, s->job->subject, &why);
	if (rc == -ENOENT)
		return vt_fail(fail, rc,
			       "this host has no such unit; `vmtwin status` lists the units");
	if (rc < 0)
		return vt_fail(fail, rc, "%s", why.text);
	return 0;
}

static int open_copy(struct source *s, const char *at, struct vt_fail *fail)
{
	if (load_unit(s, fail) < 0 ||
	    viewing_open(s->job, &s->view,
			 &(struct view_options){.unit = &s->conf, .directory = at}, false,
			 fail) < 0)
		return fail->code;
	s->has_view = s->counts = true;
	snprintf(s->files, sizeof s->files, "%s", s->view.directory);
	snprintf(s->name, sizeof s->name, "the copy on %.100s", s->job->self);
	return 0;
}

/* A complete backup has its own unit file, so it needs no unit on this host. */
static int open_directory(struct source *s, const char *directory, const char *unit,
			  struct vt_fail *fail)
{
	static char text[VT_CONF_FILE_MAX];
	char path[sizeof s->files];
	snprintf(path, sizeof path, "%s/" BACKUP_UNIT_FILE, directory);
	bool point = access(path, F_OK) == 0;
	snprintf(s->files, sizeof s->files, "%s%s", directory, point ? "/" BACKUP_FILES : "");
	if (!point)
		return load_unit(s, fail);
	int rc = vt_read_file(path, text, sizeof text, fail);
	if (rc < 0)
		return rc;
	return vt_unitconf_parse(&s->conf, unit, text, path, fail);
}

static int open_whole(struct source *s, const char *directory, const char *at, struct vt_fail *fail)
{
	if (!join_is_needed(directory))
		return open_directory(s, directory, s->job->subject, fail);
	g_strlcpy(s->joined_at, at, sizeof s->joined_at);
	mkdir(at, 0700);
	s->joiner = join_open(directory, at, fail);
	if (s->joiner < 0)
		return s->joiner;
	return open_directory(s, at, s->job->subject, fail);
}

static int open_given(struct source *s, const char *from, const char *at, struct vt_fail *fail)
{
	char real[PATH_MAX], definition[2 * PATH_MAX];
	if (!realpath(from, real))
		return vt_fail(fail, -errno, "%s: %s", from, strerror(errno));
	if (open_whole(s, real, at, fail) < 0)
		return fail->code;
	if (vt_path_within(real, s->conf.directory) || vt_path_within(real, s->conf.store))
		return vt_fail(fail, -EBUSY,
			       "the files in %s may change while they are booted; for this unit's "
			       "own copy, leave --from out",
			       from);
	snprintf(definition, sizeof definition, "%s/%s.xml", s->files, s->conf.domain);
	if (access(definition, F_OK) != 0)
		return vt_fail(fail, -errno,
			       "%s has no %s.xml; name the directory that has the VM's definition "
			       "and disks",
			       from, s->conf.domain);
	snprintf(s->name, sizeof s->name, "%.120s", real);
	return 0;
}

static int open_backup(struct source *s, const char *point_name, const char *at,
		       struct vt_fail *fail)
{
	static struct backup_repository r;
	struct backup_point point;
	if (backup_conf_load(&r.conf, VT_BACKUP_CONF, fail) < 0 ||
	    backup_find(&r, s->job->subject, point_name, &point, fail) < 0)
		return fail->code;
	s->has_mount = backup_mount(&s->mount, &r, &point, at, fail) == 0;
	/* The result for a deleted VM would be shown for the next VM that gets its name. */
	s->counts = point.own && !point_name && backup_vm_of(s->job->subject).uuid[0];
	strftime(s->name, sizeof s->name, "the backup of %F %R UTC", gmtime(&point.moment));
	if (!s->has_mount)
		return fail->code;
	return open_directory(s, s->mount.directory, point.unit, fail);
}

static int open_branch(struct source *s, const char *name, struct vt_fail *fail)
{
	char path[DIR_PATH_MAX];
	if (load_unit(s, fail) < 0)
		return fail->code;
	const struct fork_job fork = {.conf = s->conf, .unit_dir = VT_UNIT_DIR};
	if (fork_find_kept(&fork, name, path, NULL) < 0)
		return vt_fail(fail, -ENOENT,
			       "neither host keeps a branch '%.100s'; `%s` lists those of a host",
			       name, VT_SHELL("vmtwin", "discard-fork", s->conf.name, "--list"));
	s->lock = fork_lock_kept(path, LOCK_SH, NULL);
	if (s->lock == -EBUSY)
		return vt_fail(fail, -EBUSY, "%s is in use by a worker or another command", path);
	fork_print_incomplete_note(&fork, path);
	snprintf(s->files, sizeof s->files, "%s/data", path);
	snprintf(s->name, sizeof s->name, "the branch %.100s", strrchr(path, '/') + 1);
	return 0;
}

/*
 * The store needs no view, because nothing writes to it. If its VM starts here, that ends the
 * drill, and discard-fork only renames the store.
 */
static int open_side(struct source *s, struct vt_fail *fail)
{
	struct vt_kv facts;
	if (load_unit(s, fail) < 0 ||
	    worker_ask(s->conf.name, "explain", WORKER_MS, &facts, fail) < 0)
		return fail->code;
	const char *role = vt_kv_get(&facts, "role");
	if (vt_kv_long(&facts, "fork", 0) != 1 || !role || strcmp(role, "secondary") != 0)
		return vt_fail(fail, -EINVAL,
			       "%s has no side of a fork that waits for the decision; see `%s` "
			       "there",
			       s->job->self, VT_SHELL("vmtwin", "explain", s->conf.name));
	snprintf(s->files, sizeof s->files, "%s/data", s->conf.store);
	snprintf(s->name, sizeof s->name, "%.100s's side of the fork", s->job->self);
	return 0;
}

static int open_source(struct source *s, const struct drill_options *w, struct vt_fail *fail)
{
	char at[DIR_PATH_MAX];
	drill_path(s->job->subject, DRILL_SOURCE, at);
	if (w->backup)
		return open_backup(s, w->point, at, fail);
	if (w->from)
		return open_given(s, w->from, at, fail);
	if (w->branch)
		return open_branch(s, w->branch, fail);
	if (w->side)
		return open_side(s, fail);
	return open_copy(s, at, fail);
}

/* If the view has ended early, the guest got read errors, so a failed boot is no result. */
static void close_source(struct source *s, struct drill *d)
{
	struct vt_fail why = {.code = 0};
	if (s->has_view && view_close(&s->view, &why) < 0) {
		d->judged = d->judged && d->outcome.result == VT_DRILL_BOOTED;
		if (d->end.code != -ECANCELED && d->end.code != -EINTR)
			vt_fail(&d->end, -ESTALE, "%s", why.text);
	}
	if (s->has_mount && !d->judged && backup_mount_check(&s->mount, false, &why) < 0)
		d->end = why;
	if (s->has_mount && d->end_fd > 0)
		close(d->end_fd);
	if (s->has_mount)
		backup_unmount(&s->mount);
	if (s->joiner > 0)
		join_close(s->joiner, s->joined_at);
	if (s->lock > 0)
		close(s->lock);
}

/* ---- output and results ---------------------------------------------------------------------- */

static const char *result_of(const struct drill *d, char *out, size_t cap)
{
	const struct source *s = d->ctx;
	if (d->outcome.result == VT_DRILL_BOOTED)
		snprintf(out, cap, "booted: %s; the guest agent answered after %ld s", s->name,
			 d->outcome.seconds);
	else
		snprintf(out, cap, "%s: %s; %s", vt_drill_results[d->outcome.result], s->name,
			 d->outcome.text);
	return out;
}

static void report_event(const struct drill *d, enum drill_event event, const char *text)
{
	const struct source *s = d->ctx;
	const char *host = s->job->self[0] ? s->job->self : "this host";
	char name[DRILL_NAME], line[1024];
	drill_name(d->unit, name);
	if (event == DRILL_LEAVES_OUT)
		job_print(s->job,
			  "disk %s is left out: it is removable, or its data is not in the unit",
			  text);
	else if (event == DRILL_HAS_RESULT)
		job_print(s->job, "%s", result_of(d, line, sizeof line));
	else
		job_print(s->job, "%s is booting as %s on %s, without a network", s->name, name,
			  host);
	if (event == DRILL_RUNS && d->keep)
		printf("  to look inside, run `%s` or `%s` on %s\n  to end it and lose its "
		       "changes, press Ctrl-C or run `%s`\n",
		       VT_SHELL("virt-viewer", "--attach", name),
		       VT_SHELL("virsh", "console", VT_DOMAIN_HERE(name)), host,
		       VT_SHELL("vmtwin", "drill", d->unit, "--end"));
}

/*
 * Prints and records the result. The result of --keep is not recorded, because a person may have
 * helped the guest.
 */
static enum exit_code conclude(const struct source *s, struct drill *d)
{
	char line[1024] = "drill: ", picture[DIR_PATH_MAX], kept[PATH_MAX];
	const char *unit = d->unit;
	if (!d->judged)
		vt_unit_log_add(VT_UNIT_LOG(unit), VT_WORD("drill: no result: %s", d->end.text));
	if (!d->judged)
		return vt_error(d->end.code == -ECANCELED || d->end.code == -EINTR ? EX_CUT_SHORT
										   : EX_FAILED,
				"%s: the drill has no result: %s", unit, d->end.text);
	const char *result = result_of(d, line + strlen(line), sizeof line - strlen(line));
	vt_unit_log_add(VT_UNIT_LOG(unit), line);
	if (d->keep)
		job_print(s->job, "the drill has ended%s%s", d->end.code ? ": " : "", d->end.text);
	else
		job_print(s->job, "%s", result);
	drill_path(unit, DRILL_PICTURE, picture);
	snprintf(kept, sizeof kept, VT_LOG_DIR "/%s.drill.png", unit);
	unlink(kept);
	mkdir(VT_LOG_DIR, 0750);
	if (d->outcome.picture && trial_copy_file(picture, kept))
		job_print(s->job, "its screen is in %s%s%s", kept, s->job->self[0] ? " on " : "",
			  s->job->self);
	d->outcome.time = time(NULL);
	memcpy(d->outcome.source, s->name, sizeof s->name);
	int rc = 0;
	if (s->counts && !d->keep)
		rc = vt_outcome_record(unit, VT_LAST_DRILL, &d->outcome,
				       d->outcome.picture ? picture : NULL);
	if (rc < 0)
		return vt_error(EX_FAILED, "%s: the result cannot be recorded: %s", unit,
				strerror(-rc));
	if (d->outcome.result == VT_DRILL_BOOTED)
		return EX_DONE;
	if (d->outcome.result == VT_DRILL_FAILED)
		return EX_NOT_BOOTED;
	return EX_UNPROVEN;
}

enum exit_code drill_here(struct job *job, const struct drill_options *options)
{
	const char *unit = job->subject;
	struct source s = {.job = job};
	struct vt_fail fail = {.code = 0};
	struct drill d = {.unit = unit,
			  .conf = &s.conf,
			  .files = s.files,
			  .limit_s = options->limit_s,
			  .limit_bytes = options->limit_mib << 20,
			  .keep = options->keep,
			  .on_event = report_event,
			  .ctx = &s};
	mkdir(VT_RUN_DIR, 0700);
	int task = vt_task_begin(unit, VT_TASK_DRILL);
	if (task == -EBUSY)
		return job_fail(job, "a drill of it is under way; wait for it, or run `%s`",
				VT_SHELL("vmtwin", "drill", unit, "--end"));
	if (task < 0)
		return job_fail(job, "cannot write to " VT_RUN_DIR ": %s", strerror(-task));
	drill_forget_end(unit);
	drill_clean_up(unit);
	if (drill_place_make(unit, &fail) == 0 && open_source(&s, options, &fail) == 0) {
		if (s.has_view)
			d.end_fd = s.view.end_fd;
		else if (s.has_mount)
			d.end_fd = vt_pidfd_open(s.mount.pid);
		else
			d.end_fd = -1;
		drill_run(&d);
	}
	close_source(&s, &d);
	enum exit_code code;
	if (fail.code != 0)
		code = job_fail(job, "%s", fail.text);
	else
		code = conclude(&s, &d);
	drill_clean_up(unit);
	close(task);
	return code;
}
