/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Offers to save libvirt's definition of the VM among its files: the cluster starts it from there.
 */
#ifndef VMTWIN_COMMANDS_STEPS_CREATE_DEFINE_H
#define VMTWIN_COMMANDS_STEPS_CREATE_DEFINE_H

#include "vm/unit/create.h"

/* Asks on a terminal whether libvirt's definition of the VM is to be saved as path. True: it is. */
bool create_offer_definition(const struct create_job *job, const char *path);

#endif
