/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads a <cpu> element, which libvirt also prints outside of a domain's definition. */
#ifndef VMTWIN_VM_DEFINITION_DEFINITION_CPU_H
#define VMTWIN_VM_DEFINITION_DEFINITION_CPU_H

#include "base/text/xml.h"

/* Returns the element's attribute `mode`, or "" if it has none. */
const char *def_cpu_mode(const xmlNode *cpu);
/* Returns true unless the <cpu> element cpu, an xmlNode, disables or forbids that feature. */
bool def_cpu_leaves_on(const char *name, const void *cpu);
/* Returns true if the <cpu> element names that feature, and has it on. */
bool def_cpu_requires(const xmlNode *cpu, const char *name);
/* Returns true if a socket of that <cpu> has more than one thread, in all its cores. */
bool def_cpu_shares_sockets(const xmlNode *cpu);
/*
 * Returns the features that the XML of a <cpu> lists as on, separated by blanks. The caller frees
 * the text. Returns NULL if cpu_xml is not XML.
 */
char *def_cpu_features(const char *cpu_xml);
/*
 * Returns the XML of a <cpu> with only the model and the feature elements of cpu. The caller frees
 * it. Returns NULL if cpu has no model, or if out of memory.
 */
char *def_cpu_model(const xmlNode *cpu);

#endif
