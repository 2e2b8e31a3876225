/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * CPU features, by libvirt's names. Each function returns a list of names separated by blanks,
 * which the caller frees, or NULL if the list is not known.
 */
#ifndef VMTWIN_VM_RUNNING_FEATURES_H
#define VMTWIN_VM_RUNNING_FEATURES_H

#include <libvirt/libvirt.h>
#include <libxml/tree.h>

/* What decides which features a guest can have on a host. */
struct vm_hypervisor {
	virConnectPtr conn;
	const char *type, *emulator; /* as in a definition; "": libvirt's default */
};

/* Returns the CPU features that this host offers a guest (to be freed), or NULL if unknown. */
char *vm_features_offered(const struct vm_hypervisor *h);
/*
 * Returns the CPU features of a guest that runs on this host with this <cpu> (to be freed), or NULL
 * if unknown.
 */
char *vm_features_used(const struct vm_hypervisor *h, const xmlNode *cpu);

/*
 * Computes the CPU features of a guest from its <cpu>, the host's offer, and the features of its
 * model if it names one. Returns them (to be freed), or NULL if a needed list is NULL. Pure.
 */
char *vm_features_of_guest(const xmlNode *cpu, const char *offered, const char *of_model);
/*
 * Returns the features that are used but not offered (to be freed; "" if none), or NULL if either
 * list is NULL. Pure.
 */
char *vm_features_lacking(const char *used, const char *offered);

#endif
