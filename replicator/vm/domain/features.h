/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The features of processors, by libvirt's names. A list has a blank between two names; it is to be
 * freed, and NULL means that it is not known.
 */
#ifndef VMTWIN_VM_DOMAIN_FEATURES_H
#define VMTWIN_VM_DOMAIN_FEATURES_H

#include <libvirt/libvirt.h>
#include <libxml/tree.h>

/* What decides which features a guest can have on a host. */
struct vm_hypervisor {
	virConnectPtr conn;
	const char *type, *emulator; /* as in a definition; "": libvirt's default */
};

/* What this host offers a guest. */
char *vm_features_offered(const struct vm_hypervisor *h);
/* What a guest has that runs here with this <cpu>. */
char *vm_features_used(const struct vm_hypervisor *h, const xmlNode *cpu);

/* The same from the offer, and from the features of its model if it names one. Pure. */
char *vm_features_of_guest(const xmlNode *cpu, const char *offered, const char *of_model);
/* Those that are used, but not offered. Pure. */
char *vm_features_lacking(const char *used, const char *offered);

#endif
