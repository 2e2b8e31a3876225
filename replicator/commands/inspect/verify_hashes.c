// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Only this host's hashes are asked, because the repair has written the other copy by now. A range
 * that the guest has written since it was hashed tells nothing.
 */
#include <unistd.h>

#include "base/paths.h"
#include "base/report/outcome.h"
#include "base/text/shell.h"
#include "commands/inspect/verify.h"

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

enum hashing_verdict verification_judge(struct verification_hashes *h, const char *file,
					uint64_t start, uint64_t end)
{
	if (!h->is_tried)
		open_hashes(h);
	if (!h->is_open)
		return HASHING_UNKNOWN;
	return hashing_judge(&h->hashing, file, start, end);
}

void verification_close_hashes(struct verification_hashes *h)
{
	hashing_close(&h->hashing);
	if (h->has_view)
		view_close(&h->view, NULL);
}

/* The backups since the doubt have taken the changed bytes for the right ones. */
static bool doubt_later_backups(const char *unit, struct vt_outcome doubt)
{
	struct vt_outcome good;
	if (!vt_outcome_load(unit, VT_GOOD_BACKUP, &good) || good.time < doubt.time)
		return false;
	doubt.since = doubt.time - 1;
	doubt.time = doubt.until = time(NULL);
	vt_outcome_record(unit, VT_DOUBT, &doubt, NULL);
	return true;
}

bool verification_settle_doubt(const char *unit, time_t begun, bool has_repaired)
{
	struct vt_outcome doubt, verified;
	vt_outcome_load(unit, VT_VERIFIED, &verified);
	bool is_open = vt_outcome_load(unit, VT_DOUBT, &doubt) && doubt.order > verified.order;
	bool is_meanwhile = doubt.time > begun && doubt.time <= time(NULL);
	if (!is_open || is_meanwhile)
		return false;
	bool are_affected = has_repaired && doubt_later_backups(unit, doubt);
	vt_outcome_record(unit, VT_VERIFIED, &(struct vt_outcome){.time = time(NULL)}, NULL);
	return are_affected;
}
