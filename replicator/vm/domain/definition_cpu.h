/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The reader's part for a <cpu>, which libvirt also prints outside of a definition. */
#ifndef VMTWIN_VM_DOMAIN_DEFINITION_CPU_H
#define VMTWIN_VM_DOMAIN_DEFINITION_CPU_H

#include "base/text/xml.h"

const char *def_cpu_mode(const xmlNode *cpu);
/* The element cpu does not switch that feature off. */
bool def_cpu_leaves_on(const char *name, const void *cpu);
/* The features that are on, with blanks between them. To be freed; NULL: it is not XML. */
char *def_cpu_features(const char *cpu_xml);
/* A <cpu> with only the model and the changes to it. To be freed; NULL: it has no model. */
char *def_cpu_model(const xmlNode *cpu);

#endif
