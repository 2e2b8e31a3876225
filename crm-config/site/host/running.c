// SPDX-License-Identifier: GPL-2.0-or-later
/* What a running VM does, though its definition says otherwise: an edit counts only from the next
 * start. Where its disks are is found by gather_needs.c. */
#include <stdlib.h>
#include <string.h>

#include "crm-config/site/host/parts.h"
#include "vm/definition/cache.h"

static bool writes_to(const struct hc_domain *d, const struct hc_need *place)
{
	for (const struct hc_need *n = d->need; n < d->need + d->needs; n++)
		if (n->kind == place->kind && !n->passing && strcmp(n->name, place->name) == 0)
			return true;
	return false;
}

static void add_live_needs(struct hc_domain *d, const struct hc_domain *live)
{
	for (const struct hc_need *n = live->need; n < live->need + live->needs; n++) {
		if (!hc_need_has_data(n->kind) || n->passing || writes_to(d, n))
			continue;
		if (d->needs == HC_NEEDS_MAX) {
			d->more_needs = true;
			return;
		}
		d->need[d->needs] = *n;
		d->need[d->needs++].only_live = true;
	}
}

static void add_live_cache(struct hc_domain *d, const struct hc_domain *live)
{
	enum vm_cache worst = VM_CACHE_DIRECT;
	for (const struct hc_vdisk *v = live->disk; v < live->disk + live->disks; v++)
		if (v->writable && vm_cache_of(v->cache) > worst) {
			worst = vm_cache_of(v->cache);
			d->cached = *v;
		}
}

void hc_domain_add_live(struct hc_domain *d, const char *xml)
{
	struct hc_domain *live = calloc(1, sizeof *live);
	if (live && xml && hc_domain_parse(live, xml, NULL) == 0) {
		add_live_cache(d, live);
		add_live_needs(d, live);
	} else {
		d->live_unknown = true;
	}
	free(live);
}
