/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a support archive may have of a VM's definition and of other programs' logs. Pure but for
 * the stream. */
#ifndef VMTWIN_COMMANDS_FAILURE_SUPPORT_VM_H
#define VMTWIN_COMMANDS_FAILURE_SUPPORT_VM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

/* Copies a domain's XML without passwords, and without the free text in which guests are given
 * theirs. Of what is no XML nothing is copied. */
void sp_blank_domain(const char *text, size_t len, FILE *out);

/* Whether a line of a log is taken. name: the unit's for Pacemaker, else the domain's. */
bool sp_keeps_pacemaker(const char *line, const char *name);
bool sp_keeps_libvirt(const char *line, const char *name);
bool sp_keeps_qemu(const char *line, const char *name);

#endif
