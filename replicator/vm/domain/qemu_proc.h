/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A domain's QEMU process seen without libvirt, for when libvirt does not run: by the pid file that
 * libvirt keeps, believed only if that process really is a QEMU of this domain.
 */
#ifndef VMTWIN_VM_DOMAIN_QEMU_PROC_H
#define VMTWIN_VM_DOMAIN_QEMU_PROC_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/log.h"

/* Is this the command line of domain's QEMU? len bytes and a zero behind them; each argument ends
 * with a zero. */
bool qemu_proc_names(const char *cmdline, size_t len, const char *domain);
#define QEMU_PID_FILE_MAX 512
/* Where libvirt keeps its pid: it escapes the name as if for XML. False: there can be no such file.
 */
bool qemu_proc_pid_file(const char *domain, char *out, size_t cap);
/* The pid of domain's living QEMU, 0: there is none, negative errno: can't be told. */
pid_t qemu_proc_find(const char *domain);
/*
 * Ends domain's QEMU: SIGTERM, which lets it flush, and SIGKILL after half of limit_ms. 0: none is
 * left; -ETIMEDOUT or another negative errno with the reason in fail.
 */
int qemu_proc_end(const char *domain, int limit_ms, struct vt_fail *fail);
/* The same by SIGKILL at once. */
int qemu_proc_kill(const char *domain, int limit_ms, struct vt_fail *fail);
/* No thread of it runs an instruction until SIGCONT. 0 or negative errno. */
int qemu_proc_stop(pid_t pid);

#endif
