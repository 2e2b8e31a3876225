// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The repair has overwritten the other copy by now, so only its hashes are left to ask. That this
 * copy has its own hash is no proof, because it may have been hashed after it had decayed.
 */
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/marks/outcome.h"
#include "base/text/shell.h"
#include "commands/inspect/verify.h"
#include "commands/job/job.h"

static void open_hashes(struct verification_hashes *h)
{
	struct vt_fail fail = {};
	h->is_tried = true;
	if (vt_unitconf_load(&h->conf, VT_UNIT_DIR, h->unit, NULL) < 0 ||
	    access(VT_WORD("%s/" HASHES_FILE, h->conf.store), F_OK) != 0)
		return;
	h->has_view = view_open(&h->view, &(struct view_options){.unit = &h->conf}, &fail) == 0;
	h->hashing = (struct hashing){.view = &h->view, .store = h->conf.store};
	h->is_open = h->has_view && hashing_open(&h->hashing, &fail) == 0;
}

enum decayed verification_judge(struct verification_hashes *h, const char *file, uint64_t offset)
{
	char name[SEGMENT_NAME_TEXT], theirs[SEGMENT_NAME_TEXT];
	struct segment now;
	if (!h->is_tried)
		open_hashes(h);
	if (!h->is_open)
		return DECAYED_UNKNOWN;
	enum hashing_verdict own = hashing_judge(&h->hashing, file, offset, &now);
	if (own == HASHING_STRAYED)
		return DECAYED_HERE;
	const char *request =
	    VT_WORD("%lld %" PRIu64 " %s", (long long)(time(NULL) - h->begun), offset, file);
	if (errand_ask_into(ERRAND(h->peer, "hash", h->unit, .text = request), theirs,
			    sizeof theirs) != 0)
		return DECAYED_UNKNOWN;
	if (strcmp(theirs, "strayed") == 0 ||
	    (own == HASHING_INTACT && strcmp(theirs, segment_name(&now, name)) == 0))
		return DECAYED_THERE;
	return DECAYED_UNKNOWN;
}

void verification_close_hashes(struct verification_hashes *h)
{
	hashing_close(&h->hashing);
	if (h->has_view)
		view_close(&h->view, NULL);
}

/* The backups since the doubt have taken the changed bytes for the right ones. */
bool verification_settle_doubt(const char *unit, time_t begun, bool has_repaired)
{
	struct vt_outcome doubt, good;
	vt_outcome_load(unit, VT_DOUBT, &doubt);
	vt_outcome_load(unit, VT_GOOD_BACKUP, &good);
	bool is_meanwhile = doubt.time > begun && doubt.time <= time(NULL);
	if (!doubt.text[0] || is_meanwhile)
		return false;
	bool are_affected = has_repaired && good.time >= doubt.time;
	if (are_affected) {
		doubt.since = doubt.time - 1;
		doubt.time = time(NULL);
		doubt.until = MAX(doubt.time, good.time);
	}
	doubt.text[0] = '\0';
	vt_outcome_record(unit, VT_DOUBT, &doubt, NULL);
	return are_affected;
}
