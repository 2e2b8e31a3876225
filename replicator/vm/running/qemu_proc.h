/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A domain's QEMU process seen without libvirt, for when libvirt does not run: by the pid file that
 * libvirt keeps, believed only if that process really is a QEMU of this domain.
 */
#ifndef VMTWIN_VM_RUNNING_QEMU_PROC_H
#define VMTWIN_VM_RUNNING_QEMU_PROC_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/log.h"

/*
 * Returns true if cmdline is the command line of domain's QEMU. It has len bytes and a NUL after
 * them; each argument ends with a NUL.
 */
bool qemu_proc_cmdline_matches(const char *cmdline, size_t len, const char *domain);
#define QEMU_PID_FILE_MAX 512
/*
 * Writes the path of libvirt's pid file for the domain to out; libvirt escapes the name as for XML.
 * Returns false if the name has a '/' or the path does not fit.
 */
bool qemu_proc_pid_file(const char *domain, char *out, size_t cap);
/*
 * Returns the pid of domain's QEMU, 0 if there is none, or a negative errno if that is unknown
 * (-EAGAIN: the process is exiting).
 */
pid_t qemu_proc_find(const char *domain);
/* Returns true if domain's QEMU has the file open for writing. The path has no symbolic links. */
bool qemu_proc_writes_to(const char *domain, const char *path);
/*
 * Ends domain's QEMU with SIGTERM, which lets it flush, and with SIGKILL after half of limit_ms.
 * Returns 0 if none is left, or -ETIMEDOUT or another negative errno with the reason in fail.
 */
int qemu_proc_end(const char *domain, int limit_ms, struct vt_fail *fail);
/*
 * Ends domain's QEMU with SIGKILL, and waits up to limit_ms. Returns 0 if none is left, or
 * -ETIMEDOUT or another negative errno with the reason in fail.
 */
int qemu_proc_kill(const char *domain, int limit_ms, struct vt_fail *fail);
/*
 * Sends SIGSTOP to each thread of the process, so that none runs an instruction until SIGCONT.
 * Returns 0, or a negative errno.
 */
int qemu_proc_stop(pid_t pid);

#endif
