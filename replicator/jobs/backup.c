// SPDX-License-Identifier: GPL-2.0-or-later
/* `vmtwin backup`: which unit is saved when and where, and what counts as good. */
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/save.h"
#include "base/os/dir.h"
#include "base/os/replace.h"
#include "base/report/outcome.h"
#include "base/report/task.h"
#include "base/text/advice.h"
#include "base/text/xml.h"
#include "base/unit_paths.h"
#include "domain/file.h"
#include "domain/restoring.h"
#include "jobs/viewing.h"

/* One serves all units, since they take turns. */
#define STAGE VT_RUN_DIR "/backup"
#define TURN_MS (24L * 3600 * 1000)
#define LOST_TURN_MS 15000 /* within which a host that has lost its turn stops its engine */
#define UNTOLD_LOOKS 5	   /* vmtwind may be busy, or be restarted */

struct backup {
	struct job job;
	struct backup_conf conf;
	bool if_due;
	char pruned[VT_UNIT_NAME_MAX + 1]; /* the last unit that was */
	struct backup_watch watch;
	char holder[HOLD_NAME_MAX]; /* of this turn */
	bool paired;		    /* the other host has been there during this turn */
	/* Of the unit that is being saved: */
	struct backup_save save;
	struct view view;
	struct job_bar bar;
	int task;
	uint64_t began_ns;
	unsigned untold;
	bool viewing;
};

static volatile sig_atomic_t interrupted;

static void on_signal(int number)
{
	interrupted = number;
}

static void show_progress(struct backup *b)
{
	uint64_t total = b->save.read_bytes, read = view_bytes_read(&b->view);
	uint64_t ms = (vt_boottime_ns() - b->began_ns) / VT_NS_PER_MS + 1;
	struct vt_progress p = {.total_bytes = total,
				.done_bytes = read < total ? read : total,
				.bytes_per_s = read * 1000 / ms};
	p.percent = read < total ? (long)(read * 100 / total) : 99;
	/* While the engine starts, it has read only a few bytes, whose rate tells nothing. */
	p.eta_s =
	    read >= 1 << 20 && p.bytes_per_s ? (long)((total - p.done_bytes) / p.bytes_per_s) : -1;
	vt_task_show(b->task, &p);
	job_bar_show(&b->bar, b->job.subject, &p);
}

/* When corosync ends or splits, the other host can get a turn too. The repository's lock does not
 * keep it out. */
static bool has_turn(struct backup *b, const struct sv_unit *unit)
{
	b->paired |= unit && !unit->host[1].gone;
	return !(unit && b->paired && unit->host[1].gone) && hold_has_backup(b->holder);
}

static int look(void *ctx, struct vt_fail *fail)
{
	struct backup *b = ctx;
	struct sv_glance glance;
	const struct sv_unit *unit = job_glance(&glance, b->job.subject);
	const char *host = unit ? job_view_host(unit) : NULL;
	b->untold = unit ? 0 : b->untold + 1;
	if (interrupted)
		return vt_fail(fail, -EINTR, "it was interrupted");
	if (b->viewing && poll(&(struct pollfd){.fd = b->view.end_fd, .events = POLLIN}, 1, 0) > 0)
		return vt_fail(fail, -ESTALE, "the view has ended");
	if (!has_turn(b, unit))
		return vt_fail(fail, -ESTALE, "a host has left the cluster meanwhile");
	if (b->untold > UNTOLD_LOOKS || (unit && (!host || strcmp(host, b->job.self) != 0)))
		return vt_fail(fail, -ESTALE, "the mirror's state has changed meanwhile; see `%s`",
			       VT_SHELL("vmtwin", "log", b->job.subject));
	if (b->viewing)
		show_progress(b);
	return 0;
}

static int open_view(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX];
	const struct view_wish wish = {.unit = unit,
				       .directory = STAGE "/" BACKUP_FILES,
				       .bytes_per_s = (uint64_t)b->conf.rate_mib << 20};
	mkdir(STAGE, 0700);
	int rc = vt_conf_read(VT_UNIT_FILE(VT_UNIT_DIR, unit->name), text, sizeof text, NULL);
	if (rc < 0 || (rc = vt_put_file(STAGE, BACKUP_UNIT_FILE, text, 0600)) < 0)
		return vt_fail(fail, rc, "cannot copy the unit's file to " STAGE ": %s",
			       strerror(-rc));
	rc = job_open_view(&b->job, &b->view, &wish, b->conf.freeze, fail);
	if (rc != -ENOTSUP || !b->conf.freeze)
		return rc;
	job_say(&b->job, "%s. It is saved as a power cut would leave it", fail->text);
	return job_open_view(&b->job, &b->view, &wish, false, fail);
}

/* A point without one of its disks would displace those that have it. */
static int check_disks(const struct vt_unitconf *unit, struct vt_fail *fail)
{
	struct vt_fail doubt;
	char *xml =
	    vm_read_file(VT_WORD(STAGE "/" BACKUP_FILES "/%s.xml", unit->domain), &doubt, NULL);
	xmlDoc *doc = xml ? vt_xml_read(xml) : NULL;
	const xmlNode *devices = doc ? vt_xml_child(xmlDocGetRootElement(doc), "devices") : NULL;
	int rc =
	    devices ? 0
		    : vt_fail(fail, -ENODATA, "the VM's definition %s/%s.xml is missing or damaged",
			      unit->directory, unit->domain);
	for (const xmlNode *n = devices ? devices->children : NULL; n && rc == 0; n = n->next) {
		const char *path = vt_xml_attr(vt_xml_child(n, "source"), "file");
		if (vt_xml_is(n, "disk") && path && !vt_xml_child(n, "readonly") &&
		    vt_path_within(path, unit->directory) &&
		    access(VT_WORD(STAGE "/" BACKUP_FILES "/%s", path + strlen(unit->directory)),
			   F_OK) < 0)
			rc = vt_fail(fail, -ENODATA, "the VM's disk %s is missing", path);
	}
	xmlFreeDoc(doc);
	free(xml);
	return rc;
}

/* It names no command: status still shows it later, when that would begin a new restore. */
static int check_restored(const char *files, struct vt_fail *fail)
{
	return vm_is_half_restored(files)
		   ? vt_fail(fail, -EBUSY, "a restore was under way or half done")
		   : 0;
}

/* The engine's success is not enough: it may have saved what an ended view has left of the unit. */
static int make_point(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	struct vt_fail ended = {0};
	int rc = check_restored(VT_WORD("%s/data", unit->store), fail);
	if (rc == 0)
		rc = open_view(b, unit, fail);
	if (rc < 0)
		return rc;
	job_say(&b->job, "saving the copy on %s %s %s", b->job.self,
		b->conf.engine == BACKUP_COMMAND ? "with" : "to", b->conf.shown);
	b->save.point.moment = b->view.moment;
	b->viewing = true;
	rc = check_restored(b->view.directory, fail);
	if (rc == 0)
		rc = check_disks(unit, fail);
	if (rc == 0)
		rc = backup_save(&b->save, STAGE, fail);
	b->viewing = false;
	job_bar_end(&b->bar);
	if (view_close(&b->view, &ended) < 0 && rc != -EINTR)
		return vt_fail(fail, ended.code, "%s", ended.text);
	return rc < 0 ? rc : backup_mark(&b->save, fail);
}

static void record(struct backup *b, enum vt_outcome_kind kind, time_t when, const char *why)
{
	struct vt_outcome o = {.time = when,
			       .seconds =
				   (long)((vt_boottime_ns() - b->began_ns) / VT_NS_PER_MS / 1000)};
	snprintf(o.text, sizeof o.text, "%s", why);
	int rc = vt_outcome_record(b->job.subject, kind, &o, NULL);
	if (rc < 0)
		job_say(&b->job,
			"the status will not show this result, which cannot be recorded: %s",
			strerror(-rc));
}

static bool is_recorded(const struct backup *b)
{
	struct vt_outcome last;
	return vt_outcome_load(b->job.subject, VT_GOOD_BACKUP, &last) &&
	       backup_is_fresh(&b->conf, last.time, time(NULL));
}

/* The host that has made this night's point may have died before it could tell. 1: there is one. */
static int find_fresh_point(struct backup *b, struct vt_fail *fail)
{
	struct backup_points points = {.count = 0};
	time_t fresh = 0;
	int rc = b->conf.engine == BACKUP_COMMAND
		     ? 0
		     : backup_list_all(&b->conf, b->job.subject, &b->watch, &points, fail);
	for (size_t i = 0; i < points.count; i++)
		if (points.point[i].own && points.point[i].good &&
		    backup_is_fresh(&b->conf, points.point[i].moment, time(NULL)))
			fresh = points.point[i].moment;
	free(points.point);
	if (fresh && !is_recorded(b))
		record(b, VT_GOOD_BACKUP, fresh, "");
	return rc < 0 ? rc : fresh || is_recorded(b);
}

static int failed(const struct backup *b, const char *why)
{
	return vt_error(EX_FAILED, "%s: no backup was made: %s", b->job.subject, why);
}

static int save_here(struct backup *b, const struct vt_unitconf *unit)
{
	char took[VT_DURATION_TEXT];
	struct vt_fail fail = {0};
	b->watch = (struct backup_watch){look, b};
	b->save = (struct backup_save){.conf = &b->conf, .watch = &b->watch};
	b->bar = (struct job_bar){.tenth = 0};
	b->began_ns = vt_boottime_ns();
	b->untold = 0;
	memcpy(b->save.point.unit, unit->name, sizeof unit->name);
	int rc = b->if_due ? find_fresh_point(b, &fail) : 0;
	if (rc == 1)
		return EX_DONE;
	/* While it has waited for its turn, the VM may have moved. That is no failed attempt. */
	if (rc == 0 && look(b, &fail) < 0)
		return failed(b, fail.text);
	b->task = vt_task_begin(unit->name, VT_TASK_BACKUP);
	if (rc == 0)
		rc = make_point(b, unit, &fail);
	record(b, rc == 0 ? VT_GOOD_BACKUP : VT_FAILED_BACKUP,
	       rc == 0 ? b->save.point.moment : time(NULL), rc == 0 ? "" : fail.text);
	if (b->task >= 0)
		close(b->task);
	if (rc < 0)
		return failed(b, fail.text);
	job_say(&b->job, "saved as %s, in %s", b->save.point.name,
		vt_duration_text((long)((vt_boottime_ns() - b->began_ns) / VT_NS_PER_MS / 1000),
				 took));
	rc = backup_prune(&b->save, &fail);
	if (rc == 1)
		memcpy(b->pruned, unit->name, sizeof b->pruned);
	if (rc < 0)
		job_say(&b->job,
			"old points were not pruned: %s. If the repository is append-only, write "
			"'keep = all' into " VT_BACKUP_CONF,
			fail.text);
	return EX_DONE;
}

static int take_turn(struct backup *b, struct vt_fail *fail)
{
	char other[HOLD_NAME_MAX];
	struct sv_glance glance;
	bool waited = false;
	int rc;
	vt_message(b->holder, sizeof b->holder, "the backup of %.32s on %.32s", b->job.subject,
		   b->job.self);
	for (uint64_t end_ns = vt_boottime_in_ms(TURN_MS);
	     (rc = hold_take_backup(&b->job.hold, b->holder, fail)) == -EBUSY &&
	     vt_boottime_ns() < end_ns;
	     poll(NULL, 0, JOB_LOOK_MS), waited = true)
		if (!waited && hold_find(HOLD_OF_BACKUP, "", other) == 1)
			job_say(&b->job, "waiting for %s", other);
	/* The other host may have lost its turn, and not given it up. */
	const struct sv_unit *unit = job_glance(&glance, b->job.subject);
	b->paired = unit && !unit->host[1].gone;
	if (rc == 0 && (waited || !b->paired))
		poll(NULL, 0, LOST_TURN_MS);
	return rc;
}

/* Only while an engine runs is there something to put in order. */
static void on_signals(void (*handler)(int))
{
	signal(SIGINT, handler);
	signal(SIGTERM, handler);
	signal(SIGHUP, handler);
}

static void end_turn(struct backup *b)
{
	on_signals(SIG_DFL);
	backup_settle();
	errand_group_leave(&b->job.hold);
}

static int back_up(struct backup *b, const char *name, bool named)
{
	struct vt_unitconf conf;
	struct vt_fail fail = {0};
	struct sv_glance glance;
	b->job.subject = name;
	b->job.changed = false;
	if (!named && (backup_conf_skips(&b->conf, name) || (b->if_due && is_recorded(b))))
		return EX_DONE;
	int rc = vt_unitconf_load(&conf, VT_UNIT_DIR, name, &fail);
	if (rc == -ENOENT)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; `vmtwin status` lists the units", name);
	if (rc < 0)
		return failed(b, fail.text);
	if (conf.drbd)
		return named ? failed(b, "it is on DRBD, of which vmtwin has no view") : EX_DONE;
	const struct sv_unit *unit = job_glance(&glance, name);
	const char *host = unit ? job_view_host(unit) : NULL;
	if (!host || (job_is_asked() && strcmp(host, b->job.self) != 0))
		return failed(b, VT_ADVICE(.text = "no copy can be read now, as during a resync or "
						   "a takeover",
					   .command = VT_SHELL("vmtwin", "status", name)));
	if (strcmp(host, b->job.self) != 0) {
		job_if_interrupted(
		    "the backup goes on on the other host; `vmtwin status` shows it");
		return b->if_due ? EX_DONE : job_relay(&b->job, host, ARGV("backup", name));
	}
	on_signals(SIG_DFL);
	if (take_turn(b, &fail) < 0)
		return failed(b, fail.text);
	on_signals(on_signal);
	int code = save_here(b, &conf);
	end_turn(b);
	return code;
}

/* It works on the whole repository, so once is enough for all units. */
static void compact(struct backup *b)
{
	struct vt_fail fail = {0};
	b->job.subject = b->pruned;
	int rc = take_turn(b, &fail);
	on_signals(on_signal);
	if (rc == 0 && (rc = look(b, &fail)) == 0)
		rc = backup_compact(&b->save, &fail);
	end_turn(b);
	if (rc < 0)
		job_say(&b->job, "the space of old points was not freed: %s", fail.text);
}

static int back_up_all(struct backup *b)
{
	char **names = NULL;
	int count = vt_unit_files(VT_UNIT_DIR, &names), code = EX_DONE;
	if (count <= 0 && !b->if_due)
		code = vt_error(EX_NO_ANSWER, "this host has no units; `vmtwin protect` makes one");
	for (int i = 0; i < count && !interrupted; i++)
		if (back_up(b, names[i], false) != EX_DONE)
			code = EX_FAILED;
	if (count >= 0)
		vt_unit_files_free(names, count);
	return code;
}

static int make_repository(const struct backup_conf *conf)
{
	struct vt_fail fail = {0};
	if (backup_init(conf, &fail) < 0)
		return vt_error(EX_FAILED, "no repository was made: %s", fail.text);
	printf("The repository %s is ready. Its password is in %s.\n\n"
	       "1. Keep that password away from both hosts, on paper or in a password manager.\n"
	       "   When the hosts are lost, nobody can read the backups without it.\n"
	       "2. Copy that file and " VT_BACKUP_CONF " to the other host, with `scp -p`.\n"
	       "3. Run `vmtwin backup` to try it. From then on each VM is saved once a night.\n",
	       conf->shown, conf->password_file);
	return EX_DONE;
}

static int list_points(const struct backup_conf *conf, const char *unit, bool json)
{
	struct backup_points points;
	struct vt_fail fail = {0};
	if (backup_list(conf, unit, &points, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	struct json_object *document = vt_json_begin(), *array = vt_json_array(document, "points");
	int width = (int)strlen("UNIT");
	for (size_t i = 0; i < points.count; i++)
		if ((int)strlen(points.point[i].unit) > width)
			width = (int)strlen(points.point[i].unit);
	if (!json && points.count == 0)
		printf("%s has no point%s%s\n", conf->shown, unit ? " of " : "s", unit ? unit : "");
	else if (!json)
		printf("%-*s  %-19s  %10s  %-5s  %s\n", width, "UNIT", "TIME", "DATA", "PAIR",
		       "POINT");
	for (size_t i = 0; i < points.count; i++) {
		const struct backup_point *p = &points.point[i];
		struct json_object *to = vt_json_element(array);
		struct tm local = {0};
		char when[32];
		vt_json_text(to, "name", p->name);
		vt_json_text(to, "unit", p->unit);
		vt_json_number(to, "time", (uint64_t)p->moment);
		vt_json_number(to, "data_bytes", p->data_bytes);
		vt_json_text(to, "site", p->site);
		vt_json_bool(to, "own", p->own);
		localtime_r(&p->moment, &local);
		strftime(when, sizeof when, "%F %T", &local);
		if (!json)
			printf("%-*s  %s  %6.2f GiB  %-5s  %s\n", width, p->unit, when,
			       (double)p->data_bytes / (1 << 30), p->own ? "this" : "other",
			       p->name);
	}
	if (json)
		puts(vt_json_line(document));
	json_object_put(document);
	free(points.point);
	return EX_DONE;
}

int backup_command(const struct vt_call *call)
{
	struct backup b = {.job = {.cmd = call->cmd,
				   .subject = call->unit ? call->unit : "all units"},
			   .if_due = vt_given(call, "due")};
	struct vt_fail fail = {0};
	bool list = vt_given(call, "list"), init = vt_given(call, "init");
	if (list + init + b.if_due > 1 || (vt_given(call, "json") && !list) ||
	    (call->unit && (init || b.if_due)))
		return vt_error(EX_BAD_USAGE,
				"these arguments do not go together; see `vmtwin backup --help`");
	if (backup_conf_load(&b.conf, VT_BACKUP_CONF, &fail) < 0)
		return job_is_asked() && fail.code != -ENOENT
			   ? vt_error(EX_FAILED, "on the other host: %s", fail.text)
			   : vt_error(EX_FAILED, "%s", fail.text);
	if (list)
		return list_points(&b.conf, call->unit, vt_given(call, "json"));
	if (init)
		return make_repository(&b.conf);
	int code = job_begin(&b.job);
	if (code == EX_DONE)
		code = call->unit ? back_up(&b, call->unit, true) : back_up_all(&b);
	if (b.pruned[0] && !interrupted)
		compact(&b);
	return job_end(&b.job, code);
}

const char backup_help[] =
    "Usage: vmtwin backup [UNIT]\n"
    "       vmtwin backup --list [UNIT] [--json]\n"
    "       vmtwin backup --init\n"
    "       vmtwin backup --due\n\n"
    "Saves the VM now, or all VMs one after the other, to the borg or restic repository "
    "that\n" VT_BACKUP_CONF " names. The secondary does the work, and the VM keeps running.\n"
    "Type it on either host. A timer does the same once a night; see vmtwin-backup.conf(5).\n\n"
    "  --list   show the points that can be restored\n"
    "  --json   print that list as JSON\n"
    "  --init   make the repository, and a password if there is none\n"
    "  --due    what the timer runs: save the VMs that this host has to save, and that have\n"
    "           no backup of this night yet\n\n"
    "Exit codes: 0 done; 1 refused or failed; 3 vmtwind does not run; 4 no such unit;\n"
    "64 wrong usage.\n";
