// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin snapshot --list. */
#include "commands/job/ask.h"
#include "commands/snapshot/snapshot.h"
#include "monitoring/status/snapshots.h"
#include "vm/running/domain.h"

/* Returns true if a unit has some. */
static bool list_libvirts(const struct status_list *list)
{
	bool found = false;
	for (const struct status_unit *unit = list->unit; unit < list->unit + list->count; unit++) {
		unsigned count = status_snapshots_of(unit)->libvirts;
		if (count == 0)
			continue;
		printf("%s has %u snapshot%s of libvirt; see `%s` on the VM's host\n", unit->name,
		       count, count == 1 ? "" : "s",
		       VT_SHELL("virsh", "snapshot-list", VT_DOMAIN_HERE(unit->domain)));
		found = true;
	}
	return found;
}

enum exit_code snapshot_list(const struct vt_call *call)
{
	struct vt_fail fail = {};
	const char *unit = call->unit ? call->unit : "";
	static struct status_sample seen; /* large */
	if (call->unit)
		job_refresh_status(unit, true);
	int rc = status_inspect_mirrors(&seen, unit, &fail);
	if (rc < 0)
		return vt_error(ask_exit_code(rc), "%s", fail.text);
	if (call->unit && seen.list.count == 0)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; `vmtwin status` lists the units", unit);
	unsigned own = status_print_snapshots(stdout, &seen.list);
	if (!list_libvirts(&seen.list) && own == 0)
		printf("%s has no snapshot\n", call->unit ? unit : "this site");
	return EX_DONE;
}
