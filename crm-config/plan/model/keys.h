/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads single configuration keys into the model. Private to model.c (files) and keys.c (values).
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_MODEL_KEYS_H
#define VMTWIN_CRM_CONFIG_PLAN_MODEL_KEYS_H

#include "crm-config/plan/model/model.h"

#define CONFIG_SITE_KEYS_MAX 64

/* A site-wide key, and where it was first set. Other files must give it the same value. */
struct config_site_key {
	char key[VT_HOST_NAME_MAX + 16], value[CONFIG_VALUE_MAX];
	char path[VT_PATH_MAX];
	unsigned line;
};

struct config_model_reader {
	struct config_model *m;
	struct config_unit *unit; /* the one whose file is read */
	bool swapped;		  /* it names the hosts in the other order than the first unit */
	const char *path;
	unsigned line;
	struct vt_fail *fail;
	unsigned site_keys;
	struct config_site_key site_key[CONFIG_SITE_KEYS_MAX];
};

/* Sets the site's keys in r->m to their defaults. Call it once, before any file is read. */
void config_keys_preset_site(struct config_model_reader *r);
/* Applies the defaults of `timing = fast` to the site's keys. */
void config_keys_preset_fast_timing(struct config_site *site);
/* Sets the keys of r->unit to their defaults. Call it before the unit's file is read. */
void config_keys_preset_unit(struct config_model_reader *r);
/*
 * Parses the keys that only vmtwin-config checks from a file's text, into r->unit and the site.
 * Returns 0, or -EINVAL with the reason in r->fail.
 */
int config_keys_read(struct config_model_reader *r, const char *text);

#endif
