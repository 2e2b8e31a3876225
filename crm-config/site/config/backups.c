// SPDX-License-Identifier: GPL-2.0-or-later
/* The part of vmtwin-config check that tries whether each host could make tonight's backups. */
#include "crm-config/site/config/backups.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backup/repository/repository.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "crm-config/plan/cluster/parts.h"
#include "cluster/errand/ask.h"
#include "protocol/wire/errand.h"

#define ANSWER_MS 10000
#define GLANCE_MS 2000 /* a site without backups does not wait long for a host that is off */
#define FOLLOW_MS 200

/* What `vmtwin backup --probe` prints there, to be freed. NULL: it has not run. A short errand
 * would keep all others waiting for a repository that hangs. */
static char *probe_on(const char *peer, int patience_ms)
{
	struct errand_group group = {0};
	struct vt_fail fail = {0};
	struct errand e = {peer,
			   "begin",
			   "",
			   .text = "backup\n--probe",
			   .patience_ms = patience_ms,
			   .group = &group};
	char *said = NULL;
	bool runs = errand_ask(&e, &said, &fail) == 0, told = false;
	e.what = "follow";
	e.text = VT_WORD("%llu 0", runs ? strtoull(said, NULL, 10) : 0);
	for (uint64_t end_ns = vt_boottime_in_ms(2000L * BACKUP_PROBE_S);
	     runs && !told && vt_boottime_ns() < end_ns;) {
		poll(NULL, 0, FOLLOW_MS);
		free(said);
		runs = errand_ask(&e, &said, &fail) == ERRAND_GOES_ON;
		told = runs && strchr(said, '\n') != strrchr(said, '\n');
	}
	errand_group_leave(&group);
	if (told)
		return said;
	free(said);
	return NULL;
}

static void say_probe(const char *host, const char *trouble, struct cf_findings *out)
{
	if (trouble[0])
		cf_say(out, CF_WARNING, "backups on %s: %s", host, trouble);
	else
		cf_say(out, CF_OK, "backups on %s: it has all that they need", host);
}

void cf_check_backups(const struct cf_facts *f, const struct hc_host *host, bool compares,
		      struct cf_findings *out)
{
	static struct backup_repository r; /* large */
	struct vt_fail fail = {0};
	const struct hc_facts *own = &host->own;
	if (geteuid() != 0)
		return;
	bool configured = backup_conf_load(&r.conf, VT_BACKUP_CONF, &fail) == 0;
	if (configured && !host->system.backup_error[0])
		say_probe(backup_host_name(), backup_probe(&r, &fail) < 0 ? fail.text : "", out);
	if (f->units == 0 || vt_unitconf_slot(f->unit, own->host) < 0)
		return;
	const char *peer = vt_unitconf_peer(f->unit, own->host);
	char *said = probe_on(peer, configured ? ANSWER_MS : GLANCE_MS), *rest = said;
	const char *digest = strsep(&rest, "\n"), *trouble = strsep(&rest, "\n");
	if (!said && configured)
		say_probe(peer,
			  "not tried, because it does not answer or has an older release; run "
			  "`vmtwin backup --list` there",
			  out);
	if (said && compares)
		hc_compare_backups(own->backup_conf, digest, peer, out);
	if (said && strcmp(digest, HC_NO_BACKUP) != 0)
		say_probe(peer, trouble, out);
	free(said);
}
