/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of an emulated TPM. libvirt keeps it in a directory of its own, by the domain's uuid.
 * libvirt 9.0 has no setting for that, and AppArmor lets swtpm write nowhere else. So the state is
 * in the unit's directory, in tpm/, and that is bound to libvirt's place while the VM runs here.
 */
#ifndef VMTWIN_VM_DOMAIN_TPM_H
#define VMTWIN_VM_DOMAIN_TPM_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/log.h"
#include "base/conf/unitconf.h"

#define VT_TPM_DIR "tpm"
#define VT_TPM_COPY ".copy" /* in it, while its state is only a copy: see vt_tpm_save() */
#define VT_TPM_LIBVIRT "/var/lib/libvirt/swtpm"
#define VT_TPM_REPLACED ".replaced"

/* Where libvirt keeps the state of the domain with this uuid. 0, or -EINVAL: it is no uuid. */
int vt_tpm_place(char place[VT_PATH_MAX], const char *uuid);
/* What becomes of a state that is there already. */
enum vt_tpm_old {
	VT_TPM_STAYS,	/* it is not replaced */
	VT_TPM_KEPT,	/* its file gets the end .replaced, unless there is such a file */
	VT_TPM_DROPPED, /* it was only a copy */
};
/* Copies a file with a state, which may be an NVRAM too, between open directories. An empty one is
 * no state. 1: copied; 0: it need not be; or negative errno. */
int vt_tpm_copy_file(int from, int to, const char *name, enum vt_tpm_old mode);
/* Makes a directory durably, unless it is there. 0 or negative errno. */
int vt_tpm_make_directory(const char *path, mode_t mode);
/* Copies the state from one such directory to another, which is made if need be, durably: how many
 * files that were, or negative errno. */
int vt_tpm_copy(const char *from, const char *to, enum vt_tpm_old old, struct vt_fail *fail);
/*
 * Binds the unit's tpm/ to libvirt's place. A state that only libvirt has is copied into the unit
 * before. 1: it was; 0: not; or negative errno.
 */
int vt_tpm_bind(const char *domain, const char *uuid, const char *directory, struct vt_fail *fail);
/*
 * For a VM that runs with libvirt's state, as one does that an older release has started: the unit
 * gets a copy, and a newer one with each call until the next start. If the unit has a state of its
 * own, that stays. 1: the first copy; 0; or negative errno.
 */
int vt_tpm_save(const char *uuid, const char *directory, struct vt_fail *fail);
/* Takes the binding away, also if the unit's mount hangs or is gone. Not bound: 0. */
int vt_tpm_unbind(const char *domain, struct vt_fail *fail);
/* The VM leaves the unit: libvirt's place gets the state in files/tpm/, if there is one. 0 or
 * negative errno. */
int vt_tpm_release(const char *domain, const char *uuid, const char *files, struct vt_fail *fail);

#endif
