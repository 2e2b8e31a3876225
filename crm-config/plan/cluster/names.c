// SPDX-License-Identifier: GPL-2.0-or-later
/* Warns of names in unit files that contain a character which only looks like a space. */
#include "base/text/text.h"
#include "crm-config/plan/cluster/parts.h"

void config_check_names(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->named; i++) {
		const struct vt_unitconf *u = &f->unit[i];
		const struct {
			const char *key, *value;
		} name[] = {{"directory", u->directory},
			    {"store", u->store},
			    {"domain", u->domain}};
		for (size_t k = 0; k < sizeof name / sizeof name[0]; k++)
			if (vt_text_has_non_ascii_blank(name[k].value))
				report_finding(out, FINDING_WARNING,
					       "%s of unit %s = '%s': it contains a no-break space "
					       "or the like, as text copied from a web page may; "
					       "libvirt and the file system distinguish it from a "
					       "space; type the name again in the unit's file, "
					       "unless it really is so",
					       name[k].key, u->name, name[k].value);
	}
}
