/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Offers to save libvirt's definition among the VM's files, from where the cluster starts it. */
#ifndef VMTWIN_COMMANDS_STEPS_CREATE_DEFINE_H
#define VMTWIN_COMMANDS_STEPS_CREATE_DEFINE_H

#include "vm/unit/create.h"

/*
 * Asks whether libvirt's definition of the VM is to be saved as `path`, and saves it if so. Returns
 * true if it was saved, and false if there is no terminal, the operator declines, or saving fails.
 */
bool create_offer_definition(const struct create_job *job, const char *path);

#endif
