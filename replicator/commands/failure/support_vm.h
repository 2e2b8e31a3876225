/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Filters that keep secrets out of the VM's definition and other programs' logs in a support
 * archive. They do no input or output except on the given stream.
 */
#ifndef VMTWIN_COMMANDS_FAILURE_SUPPORT_VM_H
#define VMTWIN_COMMANDS_FAILURE_SUPPORT_VM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

/*
 * Writes a domain's XML (`len` bytes at `text`) to `out` without passwords, and without the free
 * text in which guests are given theirs. If the text is not XML, only a comment is written.
 */
void support_redact_domain(const char *text, size_t len, FILE *out);

/*
 * Returns true if this line of Pacemaker's log belongs in the archive: it is a notice or worse
 * about the unit `name`, fencing or a node's state, and is not from the CIB's daemon.
 */
bool support_keeps_pacemaker(const char *line, const char *name);
/*
 * Returns true if this line of libvirt's log belongs in the archive: it mentions the domain `name`,
 * and is no debug or info message.
 */
bool support_keeps_libvirt(const char *line, const char *name);
/*
 * Returns true if this line of QEMU's log belongs in the archive: it is an event or an error, and
 * no part of QEMU's command line. `name` is not used.
 */
bool support_keeps_qemu(const char *line, const char *name);

#endif
