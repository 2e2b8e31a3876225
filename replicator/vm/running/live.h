/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what prevents the live migration of a running VM, as far as that can be seen beforehand. */
#ifndef VMTWIN_VM_RUNNING_LIVE_H
#define VMTWIN_VM_RUNNING_LIVE_H

#include <libvirt/libvirt.h>
#include <stdbool.h>

#define VM_STATUS_DIR "/run/libvirt/qemu" /* NAME.xml of each domain that runs */
#define VM_CPU_TEXT 96

struct vm_live {
	const char *obstacle; /* "it has ..."; NULL: none */
	bool own_cpu;	      /* the guest sees this host's processor, so it needs the same there */
};

/*
 * Reads libvirt's status file of a running domain, which needs no answer from QEMU. Returns its
 * text, which the caller frees, or NULL if it is missing or unreadable.
 */
char *vm_status_read(const char *domain);
/*
 * Fills *out from the text of a status file, which may be NULL. conn is that of the VM's libvirt.
 * Returns false if the text is no such status: the VM does not run.
 */
bool vm_live_judge(const char *status, virConnectPtr conn, struct vm_live *out);
/* Returns true if a <cpu> of this mode shows the guest its host's processor. */
bool vm_cpu_is_hosts(const char *mode);
/*
 * Writes this host's processor vendor and model to out, or "unknown". The text is equal for
 * processors that a guest cannot tell apart.
 */
void vm_host_cpu_model(char out[VM_CPU_TEXT]);

#endif
