/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host's time zone. It matters for a guest whose clock has the local time, as Windows expects. */
#ifndef VMTWIN_BASE_REPORT_ZONE_H
#define VMTWIN_BASE_REPORT_ZONE_H

#include <stdbool.h>
#include <stddef.h>

struct vt_zone {
	char name[48];	  /* "Europe/Berlin"; "": it is not known */
	char offsets[24]; /* from UTC in January and July: "+0100/+0200"; "": they are not known */
};

/* Returns the zone that /etc/localtime has now. */
struct vt_zone vt_zone_here(void);
/* Returns true if both are known and their clocks differ. Two names may stand for the same times.
 */
bool vt_zones_differ(const struct vt_zone *a, const struct vt_zone *b);
/* Says what that difference does to the domain's guest. Returns out. */
const char *vt_zones_text(const char *domain, const char *host, const struct vt_zone *zone,
			  const char *other_host, const struct vt_zone *other_zone, char *out,
			  size_t cap);

#endif
