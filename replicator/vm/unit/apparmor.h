/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * AppArmor: libvirt gives each VM a profile that names its disk images. virt-aa-helper writes it,
 * and reads the images to find their backing files. It is confined itself: outside
 * /var/lib/libvirt/images and a few other places it may read only names like *.qcow2. A snapshot's
 * image mostly has another name. The VM runs on, since libvirt adds new images by itself; but its
 * next start, on either host, ends with "Permission denied". So each unit's directory gets a rule
 * among the site's own.
 */
#ifndef VMTWIN_VM_UNIT_APPARMOR_H
#define VMTWIN_VM_UNIT_APPARMOR_H

#include <sys/types.h>

#include "base/log.h"

#define APPARMOR_DIR "/etc/apparmor.d"

/*
 * Writes the rule that lets virt-aa-helper read a unit's directory, or removes it if directory is
 * NULL. dir is APPARMOR_DIR except in tests. Returns 1 if the rules have changed, 0 if they were
 * right already or there is no such profile, or a negative errno with the reason in fail.
 */
int apparmor_write(const char *dir, const char *unit, const char *directory, struct vt_fail *fail);
/*
 * Does the same for APPARMOR_DIR, and reloads a changed profile if the kernel has AppArmor.
 * Returns 1 if the rules have changed, 0 if not, or a negative errno with the reason in fail.
 */
int apparmor_allow(const char *unit, const char *directory, struct vt_fail *fail);

/*
 * libvirt before 12.1 denies a VM all writes to the images below its overlays, and cannot take that
 * back when it begins a commit into one. This removes the denial from the VM's profile, which
 * libvirt loads again with the rule that it adds for the commit. It allows nothing by itself.
 * Returns 0, or negative errno with fail.
 */
int apparmor_drop_denial(const char *dir, const char *uuid, const char *image,
			 struct vt_fail *fail);

/*
 * libvirt before 12.3 writes a VM's rules anew whenever it takes a file away, as at the end of a
 * block job, and forgets its macvtap devices. That cuts the guest off. This names the devices that
 * the process qemu has open in the profile itself, which libvirt loads with the new rules.
 * Returns 0, or negative errno with fail.
 */
int apparmor_keep_taps(const char *dir, const char *uuid, pid_t qemu, struct vt_fail *fail);

#endif
