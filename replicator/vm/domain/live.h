/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What keeps a running VM from moving live, as far as that can be seen beforehand. */
#ifndef VMTWIN_VM_DOMAIN_LIVE_H
#define VMTWIN_VM_DOMAIN_LIVE_H

#include <stdbool.h>

#define VM_STATUS_DIR "/run/libvirt/qemu" /* NAME.xml of each domain that runs */
#define VM_CPU_TEXT 96

struct vm_live {
	const char *obstacle; /* "it has ..."; NULL: none */
	bool own_cpu;	      /* the guest sees this host's processor, so it needs the same there */
};

/* libvirt's file of a running domain's status, which is read without waiting for QEMU. To be freed;
 * NULL: there is none. */
char *vm_status_read(const char *domain);
/* From that file. False: there is none. */
bool vm_live_look(const char *domain, struct vm_live *out);
/* The same from that file's text. */
bool vm_live_judge(const char *status, struct vm_live *out);
/* With this mode of its <cpu>, the guest sees its host's processor. */
bool vm_cpu_is_hosts(const char *mode);
/* This host's kind of processor: equal for those that a guest cannot tell apart. */
void vm_live_cpu(char out[VM_CPU_TEXT]);

#endif
