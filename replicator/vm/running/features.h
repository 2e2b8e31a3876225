/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * CPU features, by libvirt's names. Each function returns a list of names separated by blanks,
 * which the caller frees, or NULL if the list is not known.
 */
#ifndef VMTWIN_VM_RUNNING_FEATURES_H
#define VMTWIN_VM_RUNNING_FEATURES_H

#include <libvirt/libvirt.h>
#include <libxml/tree.h>
#include <stdbool.h>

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

/*
 * A guest sees the feature ht if a socket has several cores or threads, but QEMU reports that only
 * since 10.0. libvirt refuses an arriving guest whose list of features differs from QEMU's report,
 * and ignores ht in that only since 11.10.
 *
 * Returns "listed" if libvirt will demand ht for a running guest with this <cpu>, "unlisted" if the
 * guest has it and libvirt will forbid it, or "" if it does not matter. Pure.
 */
const char *vm_features_ht(const xmlNode *cpu);
/*
 * Returns true if a host refuses a guest of which vm_features_ht() has said `ht`. The versions are
 * the host's, in libvirt's form; offered may be NULL. Pure.
 */
bool vm_features_ht_is_refused(const char *ht, unsigned long qemu, unsigned long libvirt,
			       const char *offered);

#endif
