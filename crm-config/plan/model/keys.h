/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by model.c (files, and what must fit between them) and keys.c (single values) only. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_MODEL_KEYS_H
#define VMTWIN_CRM_CONFIG_PLAN_MODEL_KEYS_H

#include "crm-config/plan/model/model.h"

#define CF_SITE_KEYS_MAX 64

/* A key of the hosts, and who said it first: the others have to say the same. */
struct cf_said {
	char key[VT_HOST_NAME_MAX + 16], value[CF_VALUE_MAX];
	char path[VT_PATH_MAX];
	unsigned line;
};

struct cf_model_reader {
	struct cf_model *m;
	struct cf_unit *unit; /* the one whose file is read */
	bool swapped;	      /* it names the hosts in the other order than the first unit */
	const char *path;
	unsigned line;
	struct vt_fail *fail;
	unsigned saids;
	struct cf_said said[CF_SITE_KEYS_MAX];
};

/* The defaults: of the site once, of r->unit before its file is read. */
void cf_keys_preset_site(struct cf_model_reader *r);
void cf_keys_hasten_site(struct cf_site *site); /* timing = fast */
void cf_keys_preset_unit(struct cf_model_reader *r);
/* Takes the values that only vmtwin-config checks from the file of r->unit. 0, or -EINVAL and
 * r->fail says why. */
int cf_keys_read(struct cf_model_reader *r, const char *text);

#endif
