/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * libvirt's XML in a form that an older libvirt accepts too, as the other host has one half-way
 * through an upgrade. Only such things are left out as a newer libvirt adds by itself, and adds
 * again when it is given the result.
 *
 * VIR_DOMAIN_XML_MIGRATABLE does not serve: snapshots and checkpoints lack that flag, it also drops
 * settings of the user's, and it would change each definition, whose checksum is stored.
 */
#ifndef VMTWIN_VM_DEFINITION_PORTABLE_H
#define VMTWIN_VM_DEFINITION_PORTABLE_H

#include <stdbool.h>
#include <stddef.h>

/*
 * Returns the portable form of a domain, snapshot or checkpoint as libvirt prints it; other texts
 * are copied unchanged. The caller frees it.
 */
char *vm_portable(const char *xml);
/* Returns true if the first len bytes of text have the same portable form as xml. */
bool vm_portable_same(const char *text, size_t len, const char *xml);

#endif
