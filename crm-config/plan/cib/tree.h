/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Parses a CIB with libxml2 and finds elements in it, by their names in Pacemaker's schema. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_TREE_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_TREE_H

#include "base/log.h"
#include "base/text/xml.h"
#include "crm-config/plan/cib/cib.h"

/*
 * Parses a CIB of at most CONFIG_CIB_BYTES_MAX bytes, without network access, DTDs or entities, and
 * drops the blanks between elements. source names the input in messages. Returns the document,
 * which the caller frees with xmlFreeDoc(), or NULL with -EINVAL and the reason in fail if the text
 * is not a <cib> with a <configuration>.
 */
xmlDoc *config_tree_parse(const char *text, const char *source, struct vt_fail *fail);

/* Returns n's first child with that element name and id (NULL: any id), or NULL. n may be NULL. */
xmlNode *config_child_of_id(const xmlNode *n, const char *name, const char *id);
/* Returns the first descendant of `in` that has the id, or NULL. `in` may be NULL. */
xmlNode *config_find_id(const xmlNode *in, const char *id);
/* Returns true if n is a primitive, group, clone, master or bundle. */
bool config_is_resource(const xmlNode *n);
/* Returns the resource with that id below `in`, even a nested one, or NULL. `in` may be NULL. */
xmlNode *config_resource_of_id(const xmlNode *in, const char *id);
/* Returns the parent of a resource, constraint or level, skipping a group around a primitive. */
xmlNode *config_section_of(const xmlNode *n);
/* Returns the document's <configuration> element, or NULL if it has none. */
xmlNode *config_configuration(const xmlDoc *doc);
/* Returns the element cib/configuration/NAME, or NULL if it is missing. */
xmlNode *config_section(const xmlDoc *doc, const char *name);

#endif
