// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps this host's hashes of a unit current, and records what they show to be in doubt. */
#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/lock.h"
#include "base/text/text.h"
#include "commands/backups/save/internal.h"

#define SHOW_MS 1000
/* A frequent backup spends at most this part of its interval on the night's share. */
#define SHARE_PARTS 5

/* Only the backups that this host has made since are affected. */
static void record_strays(struct backup *b, const char *unit)
{
	struct hashing *h = &b->hashing;
	struct vt_outcome doubt = {.time = h->view->moment};
	if (h->table->saved > h->strays.since) {
		doubt.since = h->strays.since;
		doubt.until = h->table->saved;
	}
	vt_text_line(doubt.text, sizeof doubt.text,
		     VT_WORD("the copy on %s has changed without a write, in %" PRIu64
			     " %s of 4 MiB, such as offset %" PRIu64 " of %.200s",
			     b->job.self, h->strays.count,
			     h->strays.count == 1 ? "segment" : "segments", h->strays.offset,
			     h->strays.path));
	backup_record_doubt(b, unit, doubt);
	h->table->doubt = doubt.time;
}

static int on_progress(const struct hashing *h, struct vt_fail *fail)
{
	struct backup *b = h->ctx;
	if (vt_boottime_ns() - b->shown_ns < SHOW_MS * VT_NS_PER_MS)
		return 0;
	backup_show_progress(b, h->done * STORE_SEGMENT, h->due * STORE_SEGMENT);
	return backup_check_may_continue(b, true, fail);
}

int backup_hash_view(struct backup *b, const struct vt_unitconf *unit, bool saves,
		     struct vt_fail *fail)
{
	const struct backup_conf *conf = &b->repository.conf;
	struct hashing *h = &b->hashing;
	struct vt_outcome doubt;
	vt_outcome_load(unit->name, VT_DOUBT, &doubt);
	*h = (struct hashing){.view = &b->view,
			      .store = unit->store,
			      .night_began = backup_night_began(conf, b->view.moment),
			      .doubt = doubt.time,
			      .is_in_doubt = doubt.text[0],
			      .reads_all = b->rereads,
			      .on_progress = saves ? on_progress : NULL,
			      .ctx = b};
	if (b->frequent)
		h->share_ms = backup_conf_every_s(conf, unit->name) * UINT64_C(1000) / SHARE_PARTS;
	backup_note_attempt(unit->name);
	backup_begin_progress(b, "hashing");
	if (hashing_open(h, fail) < 0 || hashing_run(h, fail) < 0)
		return fail->code;
	if (h->strays.count > 0)
		record_strays(b, unit->name);
	if (saves)
		h->table->saved = b->view.moment;
	int rc = hashing_store(h);
	if (rc < 0)
		job_print(&b->job,
			  "the next backup will read more: cannot write %s/" HASHES_FILE ": %s",
			  unit->store, strerror(-rc));
	return 0;
}

static int view_and_hash(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	struct vt_fail ended = {};
	const struct view_options options = {.unit = unit,
					     .directory = VT_WORD("%s/" BACKUP_FILES, b->source),
					     .bytes_per_s = (uint64_t)b->repository.conf.rate_mib
							    << 20,
					     .hashes = true};
	if (view_open(&b->view, &options, fail) < 0)
		return fail->code;
	int rc = backup_hash_view(b, unit, false, fail);
	hashing_close(&b->hashing);
	if (view_close(&b->view, &ended) < 0)
		return vt_fail(fail, ended.code, "%s", ended.text);
	return rc;
}

/* One unit at a time, because this host runs the VMs, and each view takes half of the disk's time.
 */
enum exit_code backup_hash_only(struct backup *b, const struct vt_unitconf *unit)
{
	struct vt_fail fail = {};
	if (b->repository.conf.engine == BACKUP_COMMAND)
		return EX_DONE;
	mkdir(BACKUP_STAGES, 0700);
	int lock = vt_try_lock_file(BACKUP_STAGES "/.hashing");
	if (lock >= 0 && backup_stage_enter(b, unit->name) == 0) {
		b->rereads = false;
		view_and_hash(b, unit, &fail);
		backup_stage_leave(b);
	} else if (!b->if_due && !b->frequent) {
		job_print(&b->job, "it is not hashed now, because %s is busy with that or a backup",
			  b->job.self);
	}
	if (lock >= 0)
		close(lock);
	if (fail.code)
		return vt_error(EX_FAILED, "%s: the copy on %s was not hashed: %s", unit->name,
				b->job.self, fail.text);
	return EX_DONE;
}
