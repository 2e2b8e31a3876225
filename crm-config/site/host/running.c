// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Finds where a running VM differs from its definition, since an edit takes effect only at the next
 * start. gather_needs.c locates its disks.
 */
#include <string.h>

#include "crm-config/site/host/parts.h"
#include "vm/definition/cache.h"

static bool writes_to(const struct host_domain *d, const struct host_need *place)
{
	for (const struct host_need *n = d->need; n < d->need + d->needs; n++)
		if (n->kind == place->kind && !n->passing && strcmp(n->name, place->name) == 0)
			return true;
	return false;
}

static void add_live_needs(struct host_domain *d, const struct host_domain *live)
{
	for (const struct host_need *n = live->need; n < live->need + live->needs; n++) {
		if (!host_need_has_data(n->kind) || n->passing || writes_to(d, n))
			continue;
		if (d->needs == HOST_NEEDS_MAX) {
			d->more_needs = true;
			return;
		}
		d->need[d->needs] = *n;
		d->need[d->needs++].only_live = true;
	}
}

static void add_live_cache(struct host_domain *d, const struct host_domain *live)
{
	enum vm_cache worst = VM_CACHE_DIRECT;
	for (const struct host_vdisk *v = live->disk; v < live->disk + live->disks; v++)
		if (v->writable && vm_cache_of(v->cache) > worst) {
			worst = vm_cache_of(v->cache);
			d->cached = *v;
		}
}

void host_domain_add_live(struct host_domain *d, const char *xml)
{
	struct host_domain *live = g_new0(struct host_domain, 1);
	if (xml && host_domain_parse(live, xml, NULL) == 0) {
		add_live_cache(d, live);
		add_live_needs(d, live);
	} else {
		d->live_unknown = true;
	}
	g_free(live);
}
