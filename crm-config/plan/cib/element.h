/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Elements of a CIB, each with the id that pcs would give it. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_ELEMENT_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_ELEMENT_H

#include <libxml/tree.h>

#include "crm-config/plan/model/model.h"

#define EL_ID_MAX 384

xmlNode *el_add(xmlNode *parent, const char *name);
void el_set(xmlNode *n, const char *name, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* name = value in the set KIND of the resource. */
void el_pair(xmlNode *rsc, const char *kind, const char *name, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
#define el_param(rsc, ...) el_pair(rsc, "instance_attributes", __VA_ARGS__)
#define el_meta(rsc, ...) el_pair(rsc, "meta_attributes", __VA_ARGS__)
void el_property(xmlNode *config, const char *name, const char *value);
xmlNode *el_primitive(xmlNode *parent, const char *id, const char *class, const char *provider,
		      const char *type);
void el_operation(xmlNode *rsc, const char *name, const char *interval, const char *timeout,
		  const char *role);
void el_expression(xmlNode *in, unsigned number, const char *attribute, const char *operation_name,
		   const char *type, const char *value);
/* The resource is not even looked for on other hosts, which need no vmtwin. */
void el_only_on(xmlNode *constraints, const struct cf_site *site, const char *rsc);
void el_level(xmlNode *topology, const char *host, unsigned index, const char *device);

#endif
