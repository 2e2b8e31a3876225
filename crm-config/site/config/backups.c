// SPDX-License-Identifier: GPL-2.0-or-later
/* The part of vmtwin-config check that tries whether each host could make tonight's backups. */
#include "crm-config/site/config/backups.h"

#include <errno.h>
#include <glib.h>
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
/* A site without backups does not wait long for a host that is off. */
#define UNCONFIGURED_ANSWER_MS 2000
#define FOLLOW_MS 200

/*
 * Runs `vmtwin backup --probe` on the peer. Returns its output, which the caller frees, or NULL if
 * it has not run. The errand is begun and then followed, because a short errand would keep all
 * others waiting for a repository that hangs.
 */
static char *probe_on(const char *peer, int timeout_ms)
{
	struct errand_group group = {};
	struct vt_fail fail = {};
	struct errand e = {peer,
			   "begin",
			   "",
			   .text = "backup\n--probe",
			   .timeout_ms = timeout_ms,
			   .group = &group};
	g_autofree char *output = NULL;
	bool runs = errand_ask(&e, &output, &fail) == 0, complete = false;
	e.what = "follow";
	e.text = VT_WORD("%llu 0", runs ? strtoull(output, NULL, 10) : 0);
	for (uint64_t end_ns = vt_boottime_in_ms(2000L * BACKUP_PROBE_S);
	     runs && !complete && vt_boottime_ns() < end_ns;) {
		poll(NULL, 0, FOLLOW_MS);
		g_clear_pointer(&output, g_free);
		runs = errand_ask(&e, &output, &fail) == ERRAND_GOES_ON;
		complete = runs && strchr(output, '\n') != strrchr(output, '\n');
	}
	errand_group_leave(&group);
	if (!complete)
		return NULL;
	return g_steal_pointer(&output);
}

static void report_probe(const char *host, const char *problem, struct findings *out)
{
	if (problem[0])
		report_finding(out, FINDING_WARNING, "backups on %s: %s", host, problem);
	else
		report_finding(out, FINDING_OK, "backups on %s: it has all that they need", host);
}

void config_check_backups(const struct config_facts *f, const struct host_inventory *host,
			  bool compares, struct findings *out)
{
	static struct backup_repository r; /* large */
	struct vt_fail fail = {};
	const struct host_facts *own = &host->own;
	if (geteuid() != 0)
		return;
	bool configured = backup_conf_load(&r.conf, VT_BACKUP_CONF, &fail) == 0;
	if (fail.code == -ENOENT && !r.conf.declined && f->units > 0)
		report_finding(out, FINDING_WARNING,
			       "backups: none are made, and a fire or a wrong command hits both "
			       "copies; run `vmtwin backup --init --borg ADDRESS`, or `vmtwin "
			       "backup --decline` if the VMs are saved in another way");
	if (configured && !host->system.backup_error[0]) {
		int rc = backup_probe(&r, &fail);
		report_probe(backup_host_name(), rc < 0 ? fail.text : "", out);
	}
	if (f->units == 0 || vt_unitconf_slot(f->unit, own->host) < 0)
		return;
	const char *peer = vt_unitconf_peer(f->unit, own->host);
	g_autofree char *output = probe_on(peer, configured ? ANSWER_MS : UNCONFIGURED_ANSWER_MS);
	char *rest = output;
	const char *digest = strsep(&rest, "\n"), *problem = strsep(&rest, "\n");
	if (!output && configured)
		report_probe(peer,
			     "not tried, because it does not answer; run `vmtwin backup --list` "
			     "there",
			     out);
	if (output && compares)
		host_compare_backups(own->backup_conf, digest, peer, out);
	if (output && strcmp(digest, HOST_NO_BACKUP) != 0)
		report_probe(peer, problem, out);
}
