// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Reports the administrator's groups and constraints that would leave a VM off. Nothing is unsafe
 * then, so these are warnings, and vmtwin-config apply still works.
 */
#include "crm-config/plan/cluster/parts.h"

static void report_obstacle(const struct config_obstacle *s, const struct config_resource *vm,
			    const struct vt_unitconf *u, struct findings *out)
{
	switch (s->kind) {
	case CONFIG_OBSTACLE_NOT_COLOCATED:
		report_finding(out, FINDING_WARNING,
			       "%s must run with %s, which does not follow %s: the VM stays off "
			       "when its copy is promoted on the other host; `pcs constraint "
			       "colocation add %s with Promoted %s score=INFINITY`, or "
			       "`vmtwin-config apply %s`",
			       vm->id, s->other, vm->copy, s->rsc, vm->copy, u->name);
		break;
	case CONFIG_OBSTACLE_OTHER_COPY:
		report_finding(out, FINDING_WARNING,
			       "%s must run where %s is promoted, which %s does not follow: the VM "
			       "stays off when they are promoted on different hosts; `pcs "
			       "constraint colocation add Promoted %s with Promoted %s "
			       "score=INFINITY`, or `vmtwin-config apply %s`",
			       vm->id, s->rsc, vm->copy, vm->copy, s->rsc, u->name);
		break;
	case CONFIG_OBSTACLE_BANNED:
		if (vt_unitconf_slot(u, s->other) >= 0)
			report_finding(out, FINDING_WARNING,
				       "constraint %s keeps %s off %s: the VM of unit %s needs it, "
				       "and can't start there when the other host is lost; `pcs "
				       "constraint delete %s`",
				       s->by, s->rsc, s->other, u->name, s->by);
		break;
	case CONFIG_OBSTACLE_APART:
		report_finding(out, FINDING_WARNING,
			       "constraint %s keeps %s apart from %s: the VM of unit %s stays off "
			       "while only one host is left; `pcs constraint delete %s`, and add "
			       "it again with a finite score, such as -100",
			       s->by, s->rsc, s->other, u->name, s->by);
		break;
	case CONFIG_OBSTACLE_DISABLED:
		report_finding(out, FINDING_WARNING,
			       "%s is disabled: the VM of unit %s needs it, and does not start; "
			       "`pcs resource enable %s`",
			       s->rsc, u->name, s->rsc);
		break;
	case CONFIG_OBSTACLE_ORDER_CYCLE:
		report_finding(out, FINDING_WARNING,
			       "constraint %s closes a circle: %s starts after %s, which waits for "
			       "it, so the VM of unit %s can't start; `pcs constraint delete %s`",
			       s->by, s->rsc, s->other, u->name, s->by);
		break;
	}
}

void config_check_obstacles(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->cib->obstacles; i++) {
		const struct config_resource *vm = &f->cib->resource[f->cib->obstacle[i].vm];
		const struct vt_unitconf *u = config_unit_of(f, vm);
		if (u && u < f->unit + f->named)
			report_obstacle(&f->cib->obstacle[i], vm, u, out);
	}
	if (f->cib->more_obstacles)
		report_finding(out, FINDING_WARNING,
			       "groups and constraints: there are too many for this check; to see "
			       "what happens when a host is lost: `crm_simulate --live-check "
			       "--simulate --node-fail HOST`");
}
