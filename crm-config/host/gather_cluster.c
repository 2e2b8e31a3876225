// SPDX-License-Identifier: GPL-2.0-or-later
/* The daemons of this host, through their sockets. */
#include <corosync/cmap.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crm-config/host/parts.h"
#include "ipc/client.h"

#define ANSWER_MS 1500
#define ROUNDS_MAX 64 /* a reply holds some of the units */

static const char *word_of(const struct vt_kv *reply, long number, const char *word)
{
	char key[32];
	snprintf(key, sizeof key, "unit%ld.%s", number, word);
	return vt_kv_get(reply, key);
}

/* A worker tells its role, and whether it knows promises; without a worker neither is there. */
static enum hc_truth promises(const char *role, const char *word)
{
	return word ? HC_YES : role ? HC_NO : HC_UNKNOWN;
}

static void take_unit(const struct hc_ask *a, const struct vt_kv *reply, long number)
{
	struct hc_cluster *c = &a->host->cluster;
	const char *name = word_of(reply, number, "name"), *state = word_of(reply, number, "state"),
		   *colour = word_of(reply, number, "colour");
	if (!name || !state || !colour)
		return;
	bool pair = (strcmp(state, "PRIM") == 0 || strcmp(state, "SECOND") == 0) &&
		    strcmp(colour, "green") == 0;
	for (unsigned i = 0; i < hc_units(a->f); i++) {
		if (strcmp(a->f->unit[i].name, name) != 0)
			continue;
		const char *lease = word_of(reply, number, "lease_ms");
		c->lease_ms[i] = lease ? (uint32_t)strtoul(lease, NULL, 10) : 0;
		c->link_up[i] = pair ? HC_YES : HC_NO;
		c->promises[i] =
		    promises(word_of(reply, number, "role"), word_of(reply, number, "promises"));
		c->peer_promises[i] = promises(word_of(reply, number, "peer.role"),
					       word_of(reply, number, "peer.promises"));
	}
}

/* Units from a number on. The number to go on with, -1: that was all. */
static long take_status(const struct hc_ask *a, long from, struct vt_kv *reply)
{
	struct hc_cluster *c = &a->host->cluster;
	struct vt_kv request;
	struct vt_fail fail = {.code = 0};
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "status");
	vt_kv_add(&request, "from", "%ld", from);
	if (vt_ctl_call(&request, reply, ANSWER_MS, &fail) < 0) {
		c->vmtwind = HC_NO;
		snprintf(c->vmtwind_trouble, sizeof c->vmtwind_trouble, "%.*s",
			 (int)sizeof c->vmtwind_trouble - 1, fail.text);
		return -1;
	}
	c->vmtwind = HC_YES;
	const char *node = vt_kv_get(reply, "node"), *version = vt_kv_get(reply, "version");
	snprintf(c->node, sizeof c->node, "%s", node ? node : "");
	snprintf(a->host->own.version[HC_VMTWIND], HC_VERSION_MAX, "%s", version ? version : "");
	c->host_delay_ms = vt_kv_long(reply, "delay-host-ms", 0);
	c->ring_delay_ms = vt_kv_long(reply, "delay-ring-ms", 0);
	c->nodes_lost = vt_kv_long(reply, "nodes-lost", 0);
	c->delays_within_s = vt_kv_long(reply, "delay-within-s", 0);
	long units = vt_kv_long(reply, "units", 0);
	for (long i = from; i < from + units; i++)
		take_unit(a, reply, i);
	return vt_kv_long(reply, "next", -1);
}

void hc_ask_cluster(const struct hc_ask *a, unsigned number)
{
	cmap_handle_t map;
	struct vt_kv *reply = calloc(1, sizeof *reply);
	(void)number;
	bool runs = cmap_initialize(&map) == CS_OK;
	a->host->cluster.corosync = runs ? HC_YES : HC_NO;
	if (runs)
		cmap_finalize(map);
	long from = 0;
	for (int i = 0; reply && from >= 0 && i < ROUNDS_MAX; i++)
		from = take_status(a, from, reply);
	free(reply);
}
