/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a running VM needs of the host to which it moves live. That is more than a start needs: the
 * guest keeps its processor, its media, and whatever was plugged in since. Its host writes this
 * down, and the other host judges it, for readiness and again before each move.
 */
#ifndef VMTWIN_VM_DOMAIN_ARRIVAL_H
#define VMTWIN_VM_DOMAIN_ARRIVAL_H

#include <libvirt/libvirt.h>

#include "base/log.h"

#define VM_NEEDS_MAX 10000 /* bytes */

/* From libvirt's status of the domain, whose unit has that directory. To be freed; NULL: it does
 * not run. Devices are left out if they are too many, and without conn what only libvirt knows. */
char *vm_arrival_needs(virConnectPtr conn, const char *status, const char *directory);
/* 0, or -ENOTSUP with what this host, which has that name, lacks. What it cannot tell passes,
 * unless nobody else would check it: -EIO. */
int vm_arrival_check(virConnectPtr conn, const char *needs, const char *host, struct vt_fail *fail);

#endif
