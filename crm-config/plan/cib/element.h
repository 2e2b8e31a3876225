/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Creates CIB elements with the ids that pcs would assign. Each new element belongs to its parent's
 * document.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_ELEMENT_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_ELEMENT_H

#include <libxml/tree.h>

#include "crm-config/plan/model/model.h"

#define ELEMENT_ID_MAX 384

/* Appends an empty element called name to parent. Returns it, or NULL if memory runs out. */
xmlNode *element_add(xmlNode *parent, const char *name);
/* Adds the attribute name to n, with a printf-formatted value. */
void element_set(xmlNode *n, const char *name, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/*
 * Adds an nvpair with a printf-formatted value to the resource's set of the given kind, such as
 * "meta_attributes". Creates the set if it is missing.
 */
void element_pair(xmlNode *rsc, const char *kind, const char *name, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
#define element_param(rsc, ...) element_pair(rsc, "instance_attributes", __VA_ARGS__)
#define element_meta(rsc, ...) element_pair(rsc, "meta_attributes", __VA_ARGS__)
/* Adds a cluster property to the <crm_config> element config, creating the set if necessary. */
void element_property(xmlNode *config, const char *name, const char *value);
/* Appends a <primitive> to parent and returns it. provider may be NULL. */
xmlNode *element_primitive(xmlNode *parent, const char *id, const char *class, const char *provider,
			   const char *type);
/* Adds an <op> to the resource's operations. timeout and role may be NULL. */
void element_operation(xmlNode *rsc, const char *name, const char *interval, const char *timeout,
		       const char *role);
/*
 * Appends an <expression> to the rule `in`. number makes its id unique within the rule; 0 adds no
 * suffix. type may be NULL.
 */
void element_expression(xmlNode *in, unsigned number, const char *attribute,
			const char *operation_name, const char *type, const char *value);
/*
 * Adds a location constraint that keeps rsc on the site's two hosts. Other hosts are not even
 * probed for it, so they need no vmtwin.
 */
void element_only_on(xmlNode *constraints, const struct config_site *site, const char *rsc);
/* Appends the fencing level number index for host, with the given device, to topology. */
void element_level(xmlNode *topology, const char *host, unsigned index, const char *device);

#endif
