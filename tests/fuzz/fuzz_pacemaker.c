// SPDX-License-Identifier: GPL-2.0-or-later
/* What crm_mon says of a cluster, and what is made of it for people: any bytes. */
#include "tests/fuzz/fuzz.h"

#include "cluster/pacemaker/forecast.h"
#include "cluster/pacemaker/verdict.h"

#define ENDS(text) require(memchr(text, '\0', sizeof(text)) != NULL)

static void check_view(const struct pacemaker_state *v)
{
	require(v->nodes <= PACEMAKER_NODES_MAX && v->resources <= PACEMAKER_RESOURCES_MAX &&
		v->failures <= PACEMAKER_FAILURES_MAX && v->bans <= PACEMAKER_BANS_MAX &&
		v->dependencies <= PACEMAKER_DEPENDENCIES_MAX);
	for (unsigned i = 0; i < v->failures; i++) {
		ENDS(v->failure[i].rsc);
		ENDS(v->failure[i].task);
		ENDS(v->failure[i].reason);
	}
	for (unsigned i = 0; i < v->resources; i++) {
		ENDS(v->resource[i].id);
		ENDS(v->resource[i].node);
	}
}

static void check_verdict(const struct vm_verdict *v)
{
	ENDS(v->host);
	ENDS(v->cause.text);
	ENDS(v->cause.command);
	require(v->state != VT_VM_UNASKED);
	/* What is red has a reason, and what is off as well. */
	require(v->colour != VT_RED || v->cause.text[0]);
	require(v->state != VT_VM_OFF || (v->cause.text[0] && v->cause.command[0]));
	require(v->state != VT_VM_RUNNING ||
		(v->colour == (v->degraded ? VT_ORANGE : VT_GREEN) && v->host[0]));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct pacemaker_state v;
	static struct forecast forecast;
	static struct vm_verdict verdict;
	struct vm_cause cause;
	char *text = text_of(data, size);
	int rc = forecast_parse(&forecast, text);
	require(rc == 0 || rc == -EBADMSG);
	check_view(&forecast.then);
	rc = pacemaker_parse(&v, text);
	pacemaker_parse_dependencies(&v, text);
	free(text);
	require(rc == 0 || rc == -EBADMSG);
	check_view(&v);
	require(vt_update_text(&v.update, 0, (char[VT_UPDATE_TEXT]){""})[0]);
	vm_judge(&v, "vm1", "win", &verdict);
	check_verdict(&verdict);
	vm_mirror_cause(&v, "vm1", "host1", &cause);
	require(cause.text[0] && (cause.command[0] || vt_update_works_on(&v.update, "host1")));
	if (vm_find(&v, "vm1", "win")) {
		vm_host_cause(&v, "vm1", vm_find(&v, "vm1", "win"), "host2", &cause);
		require(cause.text[0]);
	}
	return 0;
}
