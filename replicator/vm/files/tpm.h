/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of an emulated TPM. libvirt keeps it in a directory of its own, by the domain's uuid.
 * libvirt 9.0 has no setting for that, and AppArmor lets swtpm write nowhere else. So the state is
 * in the unit's directory, in tpm/, and that is bound to libvirt's place while the VM runs here.
 */
#ifndef VMTWIN_VM_FILES_TPM_H
#define VMTWIN_VM_FILES_TPM_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/log.h"
#include "base/conf/unitconf.h"

#define VT_TPM_DIR "tpm"
#define VT_TPM_COPY ".copy" /* exists in tpm/ while the state is only a copy: vt_tpm_save() */
#define VT_TPM_LIBVIRT "/var/lib/libvirt/swtpm"
#define VT_TPM_REPLACED ".replaced"

/*
 * Writes to place the directory in which libvirt keeps the TPM state of the domain with this uuid.
 * Returns 0, or -EINVAL if it is no uuid.
 */
int vt_tpm_place(char place[VT_PATH_MAX], const char *uuid);
/* What becomes of a state that is there already. */
enum vt_tpm_old {
	VT_TPM_STAYS,	/* it is not replaced */
	VT_TPM_KEPT,	/* its file gets the end .replaced, unless there is such a file */
	VT_TPM_DROPPED, /* it was only a copy */
};
/*
 * Copies the state file `name`, of a TPM or an NVRAM, between two open directories. An empty file
 * counts as no state. Returns 1 if it was copied, 0 if that was not needed, or a negative errno.
 */
int vt_tpm_copy_file(int from, int to, const char *name, enum vt_tpm_old mode);
/* Creates a directory durably, unless it exists. Returns 0, or a negative errno. */
int vt_tpm_make_directory(const char *path, mode_t mode);
/*
 * Copies a TPM's state durably from one state directory to another, which is created if needed.
 * Returns the number of files copied, or a negative errno with the reason in fail.
 */
int vt_tpm_copy(const char *from, const char *to, enum vt_tpm_old old, struct vt_fail *fail);
/*
 * Bind-mounts the unit's tpm/ on libvirt's state directory. A state that only libvirt has is first
 * copied into the unit. Returns 1 if a state was copied, 0 if none was, or a negative errno with
 * the reason in fail.
 */
int vt_tpm_bind(const char *domain, const char *uuid, const char *directory, struct vt_fail *fail);
/*
 * Copies libvirt's TPM state into the unit, for a VM that runs without the bind mount, as one does
 * that an older release has started. Each call updates the copy, until the next start. A state of
 * the unit's own is not replaced. Returns 1 for the first copy, otherwise 0, or a negative errno
 * with the reason in fail.
 */
int vt_tpm_save(const char *uuid, const char *directory, struct vt_fail *fail);
/*
 * Removes the bind mount, even if the unit's mount hangs or is gone. Returns 0, also if there was
 * none, or a negative errno with the reason in fail.
 */
int vt_tpm_unbind(const char *domain, struct vt_fail *fail);
/*
 * Removes the bind mount and copies the state in files/tpm/, if there is one, to libvirt's
 * directory. This is for a VM that leaves its unit. Returns 0, or a negative errno with the reason
 * in fail.
 */
int vt_tpm_release(const char *domain, const char *uuid, const char *files, struct vt_fail *fail);

#endif
