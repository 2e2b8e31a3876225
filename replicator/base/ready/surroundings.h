/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The properties of a host that a guest must find unchanged on the other host: the time zone, the
 * bridges and the keys of its data. No host can judge that alone, so readiness passes them on, and
 * vmtwind compares them.
 */
#ifndef VMTWIN_BASE_READY_SURROUNDINGS_H
#define VMTWIN_BASE_READY_SURROUNDINGS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/data/kv.h"

#define VT_KEYS_TEXT 17 /* 64 bits in hexadecimal */

struct vt_zone {
	char name[48];	  /* "Europe/Berlin"; "": it is not known */
	char offsets[24]; /* from UTC in January and July: "+0100/+0200"; "": they are not known */
};

struct vt_surroundings {
	struct vt_zone zone; /* only if the guest's clock has the local time, as Windows expects */
	/* The VM's bridges with a network card among their ports, and those without any uplink. */
	char wired[96], isolated[96];
	char keys[VT_KEYS_TEXT]; /* vm_secrets_fingerprint() */
};

/* Adds the keys ready-zone and so on (docs/internals/CONTROL.md). Those that are empty are left
 * out. */
void vt_surroundings_put(const struct vt_surroundings *s, struct vt_kv *kv);
/* Returns the values of the keys PREFIXready-zone and so on. A missing key yields "". */
struct vt_surroundings vt_surroundings_take(const struct vt_kv *kv, const char *prefix);
/* Returns true if a and b have the same time zone, bridges and keys. */
bool vt_surroundings_same(const struct vt_surroundings *a, const struct vt_surroundings *b);
/*
 * Finds a bridge that is isolated here but wired on the other host, and writes its name to out.
 * Returns false if there is none.
 */
bool vt_find_unwired(const struct vt_surroundings *here, const struct vt_surroundings *other,
		     char out[sizeof here->isolated]);

/* Returns the zone that /etc/localtime has now. */
struct vt_zone vt_zone_here(void);
/* Returns true if both are known and their clocks differ. Two names may stand for the same times.
 */
bool vt_zones_differ(const struct vt_zone *a, const struct vt_zone *b);
/*
 * Writes a warning that the domain's clock would be wrong after a takeover, because the two hosts
 * have these different zones. Returns out.
 */
const char *vt_zones_text(const char *domain, const char *host, const struct vt_zone *zone,
			  const char *other_host, const struct vt_zone *other_zone, char *out,
			  size_t cap);

#endif
