/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A VM's generation id. By a new one, Windows learns that its time has been turned back. The second
 * half of the id names that event, so the definition itself says whether it has been renewed.
 */
#ifndef VMTWIN_VM_DEFINITION_GENID_H
#define VMTWIN_VM_DEFINITION_GENID_H

#include <stdint.h>

/*
 * Returns the definition with a new generation id, made of random and event; the caller frees it.
 * Returns NULL if the definition has no id, or already has one for that event.
 */
char *vm_genid_renew(const char *xml, uint64_t event, uint64_t random);

#endif
