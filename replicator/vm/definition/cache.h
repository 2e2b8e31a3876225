/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the cache mode of a disk, <driver cache=...>, means for the mirror. */
#ifndef VMTWIN_VM_DEFINITION_CACHE_H
#define VMTWIN_VM_DEFINITION_CACHE_H

#include <string.h>

/* The classes are ordered from best to worst. */
enum vm_cache {
	VM_CACHE_DIRECT,   /* writes bypass this host's memory */
	VM_CACHE_BUFFERED, /* they may stay there until the guest flushes */
	VM_CACHE_UNSAFE,   /* QEMU ignores the guest's flushes */
};

/* Returns the class of a disk's cache mode, such as "none". "" means libvirt's default. */
static inline enum vm_cache vm_cache_of(const char *mode)
{
	if (strcmp(mode, "none") == 0 || strcmp(mode, "directsync") == 0)
		return VM_CACHE_DIRECT;
	return strcmp(mode, "unsafe") == 0 ? VM_CACHE_UNSAFE : VM_CACHE_BUFFERED;
}

#endif
