// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides which units are saved or hashed, when, and on which host. */
#include <errno.h>
#include <string.h>

#include "base/text/advice.h"
#include "base/unit_paths.h"
#include "commands/backups/care/care.h"
#include "commands/backups/save/internal.h"
#include "commands/backups/save/save.h"
#include "commands/job/gate.h"

bool backup_enter(struct backup *b, enum exit_code *code)
{
	return !job_detach(&b->job, code) && gate_pass(&b->job, code);
}

/* Returns the host that saves the unit now, or NULL. */
static const char *saver_of(const char *name, struct status_overview *overview)
{
	const struct status_unit *unit = job_overview(overview, name);
	return unit ? viewing_host(unit) : NULL;
}

static enum exit_code load_unit(const struct backup *b, struct vt_unitconf *conf)
{
	struct vt_fail fail = {};
	int rc = vt_unitconf_load(conf, VT_UNIT_DIR, b->job.subject, &fail);
	if (rc == -ENOENT)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; `vmtwin status` lists the units",
				b->job.subject);
	if (rc < 0)
		return backup_failed(b, fail.text);
	return EX_DONE;
}

static enum exit_code leave_to(struct backup *b, const char *host, const struct vt_unitconf *conf,
			       bool named)
{
	if (b->frequent)
		return backup_hash_only(b, conf);
	if (named)
		return job_relay_job(&b->job, host, ARGV("backup", conf->name));
	job_set_interrupt_message("the backup goes on on the other host; `vmtwin status` shows it");
	if (b->if_due)
		return EX_DONE;
	return job_relay(&b->job, host, ARGV("backup", conf->name));
}

static enum exit_code back_up(struct backup *b, const char *name, bool named)
{
	struct vt_unitconf conf;
	struct status_overview overview;
	b->job.subject = name;
	b->job.changed = false;
	if (!named && (backup_conf_skips(&b->repository.conf, name) ||
		       (b->if_due && backup_is_done_tonight(b))))
		return EX_DONE;
	enum exit_code code = load_unit(b, &conf);
	if (code != EX_DONE)
		return code;
	if (conf.drbd) {
		if (named && !b->frequent)
			return backup_failed(b, "it is on DRBD, of which vmtwin has no view");
		return EX_DONE;
	}
	const char *host = saver_of(name, &overview);
	if (!host || (job_is_relayed() && strcmp(host, b->job.self) != 0))
		return backup_failed(b, VT_ADVICE(.text = "no copy can be read now, as during a "
							  "resync or a takeover",
						  .command = VT_SHELL("vmtwin", "status", name)));
	if (strcmp(host, b->job.self) != 0)
		return leave_to(b, host, &conf, named);
	if (named && !b->frequent && !backup_enter(b, &code))
		return code;
	return backup_save_here(b, &conf);
}

enum exit_code backup_hash_unit(struct backup *b, const char *name)
{
	struct vt_unitconf conf;
	b->job.subject = name;
	enum exit_code code = load_unit(b, &conf);
	if (code != EX_DONE || conf.drbd)
		return code;
	return backup_hash_only(b, &conf);
}

static bool is_due_for_hashing(const struct backup *b, const char *name)
{
	const struct backup_conf *conf = &b->repository.conf;
	struct status_overview overview;
	if (backup_conf_skips(conf, name) ||
	    backup_is_fresh(conf, backup_last_attempt(name), time(NULL)))
		return false;
	const char *host = saver_of(name, &overview);
	return host && strcmp(host, b->job.self) != 0;
}

enum exit_code backup_save_units(struct backup *b, const char *unit)
{
	enum exit_code code = EX_DONE;
	if (unit)
		code = back_up(b, unit, true);
	else if (b->unit_count <= 0 && !b->if_due)
		code = vt_error(EX_NO_ANSWER, "this host has no units; `vmtwin protect` makes one");
	for (int i = 0; !unit && i < b->unit_count && !backup_is_interrupted(); i++)
		if (back_up(b, b->units[i], false) != EX_DONE)
			code = EX_FAILED;
	backup_finish(b);
	for (int i = 0; b->if_due && i < b->unit_count && !backup_is_interrupted(); i++)
		if (is_due_for_hashing(b, b->units[i]) &&
		    backup_hash_unit(b, b->units[i]) != EX_DONE)
			code = EX_FAILED;
	return code;
}
