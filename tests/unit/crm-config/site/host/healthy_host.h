/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host on which all is well, for the check's verdict: each test breaks one thing, and asks for
 * its diagnosis and no other. */
#ifndef VMTWIN_TESTS_UNIT_CRM_CONFIG_SITE_HOST_HEALTHY_HOST_H
#define VMTWIN_TESTS_UNIT_CRM_CONFIG_SITE_HOST_HEALTHY_HOST_H

#include "tests/unit/unit.h"

#include "crm-config/site/host/parts.h"

#define VM_UUID "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11"

extern struct config_corosync corosync;
extern struct vt_hostconf hostconf;
extern struct vt_unitconf unit[2];
extern unsigned units;
extern struct host_inventory host;
extern struct host_facts other;
extern struct host_peer peer;
extern const struct config_model *model; /* NULL */
extern const char *model_error;
extern struct findings found; /* of the last judge() */

void text(char *out, const char *value);
void good_facts(struct host_facts *f, const char *name);
void good_path(struct host_path_facts *p);
void good_domain(struct host_domain *d);
/* All of the above as it should be; a cmocka setup. */
int well(void **state);

void judge(void);
/* Prints what isn't ok. */
void show(void);
/* One finding that isn't ok, and it says that. */
void only(enum finding_severity severity, const char *words);
bool has_ok(const char *words);

#define CASE(f) cmocka_unit_test_setup(f, well)

#endif
