// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Queries corosync and vmtwind on this host through their sockets, and dpkg for vmtwin's package.
 */
#include <corosync/cmap.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/files/read_file.h"
#include "base/process/spawn.h"
#include "crm-config/site/host/parts.h"
#include "protocol/ipc/client.h"
#include "monitoring/status/site.h"

#define DPKG_QUERY "/usr/bin/dpkg-query"
#define DPKG_MS 500 /* With ANSWER_MS, this is all the time that gather.c gives. */
#define ANSWER_MS 1500
#define ROUNDS_MAX 64 /* a reply holds some of the units */

static void take_unit(const struct host_ask *a, const struct status_unit *unit)
{
	struct host_cluster *c = &a->host->cluster;
	const struct status_host *own = &unit->host[0];
	bool pair = (own->state == VT_MIRROR_PRIM || own->state == VT_MIRROR_SECOND) &&
		    own->colour == VT_GREEN;
	if (unit->host[1].name[0])
		snprintf(c->peer, sizeof c->peer, "%s", unit->host[1].name);
	for (unsigned i = 0; i < host_units(a->f); i++) {
		if (strcmp(a->f->unit[i].name, unit->name) != 0)
			continue;
		c->lease_ms[i] = own->lease_ms > 0 ? (uint32_t)own->lease_ms : 0;
		c->link_up[i] = pair ? TRISTATE_YES : TRISTATE_NO;
		if (unit->host[1].ready.around.zone.offsets[0])
			c->peer_zone = unit->host[1].ready.around.zone;
	}
}

/* Reads the status of the units from index `from` on. Returns the next index, or -1 at the end. */
static long take_status(const struct host_ask *a, long from, struct vt_kv *reply)
{
	struct host_cluster *c = &a->host->cluster;
	struct vt_kv request;
	struct vt_fail fail = {.code = 0};
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "status");
	vt_kv_add(&request, "from", "%ld", from);
	if (vt_ctl_call(&request, reply, ANSWER_MS, &fail) < 0) {
		c->vmtwind = TRISTATE_NO;
		snprintf(c->vmtwind_error, sizeof c->vmtwind_error, "%.*s",
			 (int)sizeof c->vmtwind_error - 1, fail.text);
		return -1;
	}
	c->vmtwind = TRISTATE_YES;
	const char *node = vt_kv_get(reply, "node"), *version = vt_kv_get(reply, "version");
	snprintf(c->node, sizeof c->node, "%s", node ? node : "");
	snprintf(a->host->own.version[HOST_VMTWIND], HOST_VERSION_MAX, "%s",
		 version ? version : "");
	c->host_delay_ms = vt_kv_long(reply, "delay-host-ms", 0);
	c->ring_delay_ms = vt_kv_long(reply, "delay-ring-ms", 0);
	c->nodes_lost = vt_kv_long(reply, "nodes-lost", 0);
	c->delays_within_s = vt_kv_long(reply, "delay-within-s", 0);
	c->versions = vt_versions_take(reply, "");
	c->peer_versions = vt_versions_take(reply, "peer-");
	struct status_unit unit;
	for (unsigned i = (unsigned)from; status_read_unit(&unit, reply, i); i++)
		take_unit(a, &unit);
	return vt_kv_long(reply, "next", -1);
}

static void inspect_package(struct host_cluster *c)
{
	char os_release[4096], output[128] = "", version[HOST_VERSION_MAX];
	const struct vt_run how = {.output = VT_CAPTURE,
				   .errors = VT_DROP,
				   .captured = output,
				   .cap = sizeof output};
	const char *const *query =
	    ARGV(DPKG_QUERY, "--show", "--showformat=${db:Status-Status} ${Version}", "vmtwin");
	if (vt_run_with(query, DPKG_MS, &how) != 0 ||
	    sscanf(output, "installed %63s", version) != 1)
		return;
	if (vt_read_file(VT_OS_RELEASE, os_release, sizeof os_release, NULL) == 0 &&
	    vt_package_is_foreign(version, os_release))
		memcpy(c->foreign_package, version, sizeof version);
}

void host_ask_cluster(const struct host_ask *a, [[maybe_unused]] unsigned number)
{
	cmap_handle_t map;
	g_autofree struct vt_kv *reply = g_new0(struct vt_kv, 1);
	bool runs = cmap_initialize(&map) == CS_OK;
	a->host->cluster.corosync = runs ? TRISTATE_YES : TRISTATE_NO;
	if (runs)
		cmap_finalize(map);
	long from = 0;
	for (int i = 0; from >= 0 && i < ROUNDS_MAX; i++)
		from = take_status(a, from, reply);
	inspect_package(&a->host->cluster);
}
