// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Runs each part of the gathering in a child process, because any of them may hang on a disk, a
 * daemon or a name server. The children write into shared memory. A child is killed at its time
 * limit, and its part stays marked as timed out.
 */
#include "crm-config/site/host/gather.h"

#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/version.h"
#include "crm-config/site/host/parts.h"

#define ASK_LIMIT_MS 2000   /* names, the cluster's daemons */
#define PATHS_LIMIT_MS 5500 /* paths are tested alone, so that nothing disturbs the measurement */
#define REST_LIMIT_MS 7000
#define PARTS_MAX (HOST_PATHS_MAX + VT_UNITS_MAX + 10)

struct part {
	void (*run)(const struct host_ask *a, unsigned number);
	unsigned number;
	enum host_progress *progress; /* in shared memory */
	pid_t pid;
};

struct parts {
	unsigned count;
	struct part part[PARTS_MAX];
};

int64_t host_wall_ms(void)
{
	struct timespec t;
	clock_gettime(CLOCK_REALTIME, &t);
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / (long)VT_NS_PER_MS;
}

static void add(struct parts *all, void (*run)(const struct host_ask *, unsigned), unsigned number,
		enum host_progress *progress)
{
	if (all->count < PARTS_MAX)
		all->part[all->count++] =
		    (struct part){.run = run, .number = number, .progress = progress};
}

static void begin(const struct host_ask *a, struct part *p)
{
	*p->progress = HOST_TIMED_OUT;
	p->pid = vt_child_fork();
	if (p->pid == 0) {
		setpgid(0, 0); /* its own programs are killed with it */
		p->run(a, p->number);
		__atomic_store_n(p->progress, HOST_FINISHED, __ATOMIC_RELEASE);
		_exit(0);
	}
	if (p->pid > 0)
		setpgid(p->pid, p->pid);
}

/* Even a child that has ended may have left programs in its process group. */
static void end(const struct part *p, uint64_t end_ns)
{
	if (p->pid > 0)
		vt_child_wait_for_exit(p->pid, vt_ms_until(end_ns));
	vt_child_kill(p->pid, VT_CHILD_DEATH_MS);
}

static void run(const struct host_ask *a, struct parts *all, int limit_ms)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	for (unsigned i = 0; i < all->count; i++)
		begin(a, &all->part[i]);
	for (unsigned i = 0; i < all->count; i++)
		end(&all->part[i], end_ns);
}

static void ask_updates(const struct host_ask *a, [[maybe_unused]] unsigned number)
{
	host_inspect_updates(&a->host->updates);
}

/* ---- who is who ------------------------------------------------------------------------------ */

static bool is_here(const struct ifaddrs *all, const char *address)
{
	struct in6_addr number;
	struct host_address a;
	/* names are resolved later, where that may take its time */
	if (inet_pton(AF_INET, address, &number) != 1 && inet_pton(AF_INET6, address, &number) != 1)
		return false;
	if (host_resolve(address, &a) != 0)
		return false;
	for (const struct ifaddrs *at = all; at; at = at->ifa_next)
		if (at->ifa_addr &&
		    host_same_address(at->ifa_addr, (const struct sockaddr *)&a.addr))
			return true;
	return false;
}

/* The node whose addresses are this host's, else the one that has its name. */
static const struct config_node *own_node(const struct config_corosync *c)
{
	struct ifaddrs *all = NULL;
	const struct config_node *found = NULL;
	char name[VT_HOST_NAME_MAX + 1] = "";
	if (getifaddrs(&all) != 0)
		return NULL;
	for (unsigned i = 0; i < c->node_count && !found; i++)
		for (unsigned k = 0; k < CONFIG_LINKS_MAX; k++)
			if (c->node[i].addr[k][0] && is_here(all, c->node[i].addr[k]))
				found = &c->node[i];
	freeifaddrs(all);
	if (!found && gethostname(name, sizeof name - 1) == 0)
		found = config_corosync_node(c, name);
	return found;
}

static const char *node_name(const struct config_node *n)
{
	return n->name[0] ? n->name : n->addr[0];
}

/* Returns true for the host that --peer names, else for the other host of a unit or of a pair. */
static bool is_peer(const struct host_ask *a, const char *name)
{
	const struct config_facts *f = a->f;
	const char *own = a->host->own.host;
	if (a->host->peer[0])
		return strcasecmp(a->host->peer, name) == 0;
	if (f->named == 0)
		return f->corosync->node_count == 2;
	for (unsigned i = 0; i < f->named; i++) {
		int slot = vt_unitconf_slot(&f->unit[i], own);
		if (slot >= 0 && vt_unitconf_slot(&f->unit[i], name) == !slot)
			return true;
	}
	return false;
}

static void add_path(struct host_inventory *h, const struct config_node *own,
		     const struct config_node *other, unsigned ring)
{
	h->more_paths = h->more_paths || h->paths == HOST_PATHS_MAX;
	if (h->paths == HOST_PATHS_MAX)
		return;
	struct host_path_facts *p = &h->path[h->paths++];
	p->ring = ring;
	snprintf(p->peer, sizeof p->peer, "%s", node_name(other));
	snprintf(p->own, sizeof p->own, "%.*s", HOST_ADDR_MAX - 1, own->addr[ring]);
	snprintf(p->other, sizeof p->other, "%.*s", HOST_ADDR_MAX - 1, other->addr[ring]);
}

static void add_name(struct host_inventory *h, const char *name)
{
	for (unsigned i = 0; i < h->names.count; i++)
		if (strcmp(h->names.name[i].host, name) == 0)
			return;
	if (h->names.count < HOST_NAMES_MAX)
		snprintf(h->names.name[h->names.count++].host, sizeof h->names.name[0].host, "%s",
			 name);
}

static void plan(const struct host_ask *a, const struct config_node *own)
{
	struct host_inventory *h = a->host;
	const struct config_corosync *c = a->f->corosync;
	char name[VT_HOST_NAME_MAX + 1] = "";
	if (!own && gethostname(name, sizeof name - 1) == 0 && c->node_count == 0)
		add_name(h, name);
	if (!own)
		return;
	add_name(h, node_name(own));
	for (unsigned i = 0; i < c->node_count; i++) {
		const struct config_node *n = &c->node[i];
		if (n == own || !is_peer(a, node_name(n)))
			continue;
		add_name(h, node_name(n));
		for (unsigned k = 0; k < CONFIG_LINKS_MAX; k++)
			if (own->addr[k][0] && n->addr[k][0])
				add_path(h, own, n, k);
	}
}

/* ---- all of it ------------------------------------------------------------------------------- */

/*
 * Adds the parts that query the cluster's daemons and, if a unit uses it, DRBD. The port of a link
 * that is known to be up need not be tried.
 */
static void add_cluster(const struct host_ask *a, struct parts *to)
{
	add(to, host_ask_cluster, 0, &a->host->cluster.progress);
	if (host_has_drbd(a->f))
		add(to, host_ask_drbd, 0, &a->host->drbd.progress);
}

static void find_out(const struct host_ask *a, const struct host_gather_options *options)
{
	struct host_inventory *h = a->host;
	struct parts lines = {.count = 0}, rest = {.count = 0};
	if (!options->facts_only) {
		add(&lines, host_ask_names, 0, &h->names.progress);
		add_cluster(a, &lines);
		run(a, &lines, ASK_LIMIT_MS);
		lines.count = 0;
		for (unsigned i = 0; i < h->paths; i++)
			add(&lines, host_ask_path, i, &h->path[i].progress);
		run(a, &lines, PATHS_LIMIT_MS);
	} else {
		add_cluster(a, &rest);
	}
	add(&rest, host_ask_system, 0, &h->system.progress);
	add(&rest, ask_updates, 0, &h->updates_progress);
	add(&rest, host_ask_vms, 0, &h->vms.progress);
	for (unsigned i = 0; i < host_units(a->f); i++)
		if (a->f->unit[i].drbd)
			add(&rest, host_ask_volume, i, &h->volume[i].progress);
		else
			add(&rest, host_ask_disk, i, &h->disk[i].progress);
	host_ask_digests(a);
	run(a, &rest, REST_LIMIT_MS);
}

/* Copies the results that the other host compares into h->own. */
static void finish_facts(const struct host_ask *a)
{
	struct host_inventory *h = a->host;
	for (unsigned i = 0; i < host_units(a->f); i++) {
		struct host_unit_facts *u = host_facts_add_unit(&h->own, a->f->unit[i].name);
		if (!u)
			continue;
		snprintf(u->machine, sizeof u->machine, "%s", h->vms.domain[i].machine);
		u->has_data = h->disk[i].progress == HOST_FINISHED && h->disk[i].has_data;
		u->data_bytes = h->disk[i].data_bytes;
		u->has_disk = h->volume[i].progress == HOST_FINISHED && h->volume[i].bytes > 0;
		u->disk_bytes = u->has_disk ? h->volume[i].bytes : 0;
	}
	if (!h->own.host[0])
		snprintf(h->own.host, sizeof h->own.host, "%s", h->cluster.node);
	h->own.synchronised = h->system.synchronised == TRISTATE_YES;
	h->own.zone = vt_zone_here();
	h->own.has_clock = true;
	h->own.clock_ms = host_wall_ms();
}

struct host_inventory *host_gather(const struct config_facts *f,
				   const struct host_gather_options *options, struct vt_fail *fail)
{
	struct host_inventory *h = vt_child_memory(sizeof *h);
	if (!h) {
		vt_fail(fail, -errno, "no memory for the host's facts: %s", strerror(errno));
		return NULL;
	}
	struct host_ask a = {.f = f,
			     .unit_dir = options->unit_dir,
			     .corosync_path = options->corosync_path,
			     .host_path = options->host_path,
			     .host = h};
	const struct config_node *own = own_node(f->corosync);
	if (own)
		snprintf(h->own.host, sizeof h->own.host, "%s", node_name(own));
	else if (f->corosync->node_count == 0)
		gethostname(h->own.host, sizeof h->own.host - 1);
	snprintf(h->peer, sizeof h->peer, "%s", options->peer ? options->peer : "");
	h->more_units = f->named > VT_UNITS_MAX;
	snprintf(h->own.version[HOST_VMTWIN], HOST_VERSION_MAX, "%s", VT_VERSION);
	plan(&a, own);
	fflush(stdout);
	find_out(&a, options);
	finish_facts(&a);
	return h;
}

void host_gather_free(struct host_inventory *host)
{
	if (host)
		munmap(host, sizeof *host);
}
