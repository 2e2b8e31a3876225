/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a running VM needs of the host to which it moves live. That is more than a start needs: the
 * guest keeps its processor, its media, and whatever was plugged in since. Its host writes this
 * down, and the other host judges it, for readiness and again before each move.
 */
#ifndef VMTWIN_VM_RUNNING_ARRIVAL_H
#define VMTWIN_VM_RUNNING_ARRIVAL_H

#include <libvirt/libvirt.h>

#include "base/log.h"

#define VM_NEEDS_MAX 10000 /* bytes */

/*
 * Describes, as XML, what a running domain needs of the target host. status is libvirt's status XML
 * of the domain, and directory is its unit's. Devices are left out if the text would reach
 * VM_NEEDS_MAX; if conn is NULL, so is what only libvirt knows. Returns the text, which the caller
 * frees, or NULL if the domain does not run.
 */
char *vm_arrival_needs(virConnectPtr conn, const char *status, const char *directory);
/*
 * Checks this host, called `host` in messages, against the text from vm_arrival_needs. Returns 0,
 * or -ENOTSUP with what the host lacks in fail. A need that cannot be checked passes, unless nobody
 * else would check it (the host's own processor): then it returns -EIO.
 */
int vm_arrival_check(virConnectPtr conn, const char *needs, const char *host, struct vt_fail *fail);

#endif
