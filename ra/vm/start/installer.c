// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/start/installer.h"

#include <string.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "vm/definition/first_boot.h"
#include "vm/disks/media.h"
#include "vm/files/file.h"
#include "vm/unit/dirs.h"

#define IN_FOLDER(vm, name) VT_WORD("%s/" FIRST_BOOT_DIR "/" name, (vm)->directory)

/* The changes decide what root runs, so only root may have been able to write them. */
static char *read_changes(const struct vm *vm, const char *path)
{
	struct vt_fail doubt = {}, why = {};
	if (!vm->directory[0])
		return NULL;
	char *text = vm_read_file(path, &doubt, &why);
	if (text && doubt.code != 0) {
		vm_unit_log(vm, "%s is not used: %s", path, doubt.text);
		g_clear_pointer(&text, free);
	}
	return text;
}

char *vm_installer_prepare(const struct vm *vm, const char *xml)
{
	const char *folder = VT_WORD("%s/" FIRST_BOOT_DIR, vm->directory);
	if (vm->directory[0] && access(IN_FOLDER(vm, FIRST_BOOT_BEGUN), F_OK) == 0)
		dir_remove_tree(folder, NULL);
	g_autofree char *changes = read_changes(vm, IN_FOLDER(vm, FIRST_BOOT_DUE));
	if (!changes)
		return NULL;
	char *first = first_boot_apply(xml, changes, folder);
	if (!first)
		vm_unit_log(vm, "%s/" FIRST_BOOT_DUE " is damaged, and is not used", folder);
	return first;
}

enum ocf_code vm_installer_check(const struct vm *vm, virDomainPtr dom)
{
	struct vm_media missing = {};
	g_autofree char *changes = read_changes(vm, IN_FOLDER(vm, FIRST_BOOT_DUE));
	if (!changes || !first_boot_ends_at_reboot(changes))
		return OCF_SUCCESS;
	g_autofree char *xml = virDomainGetXMLDesc(dom, VM_INACTIVE);
	g_autofree char *first = vm_installer_prepare(vm, xml);
	if (first)
		free(vm_without_media(first, vm_disks_here(vm), &missing));
	if (missing.count == 0)
		return OCF_SUCCESS;
	const char *path = missing.medium[0].path;
	return ocf_fail(OCF_ERR_GENERIC,
			"its installer needs %s, which this host lacks; if the VM is off, run: %s",
			path, VT_SHELL("vmtwin", "set", vm->unit, VT_WORD("cd=%s", path)));
}

void vm_installer_note_begun(const struct vm *vm)
{
	const char *due = IN_FOLDER(vm, FIRST_BOOT_DUE);
	if (!vm->directory[0] || access(due, F_OK) != 0)
		return;
	int rc = dir_move(due, IN_FOLDER(vm, FIRST_BOOT_BEGUN), false);
	if (rc < 0)
		vm_unit_log(vm, "the installer will boot again, because %s cannot be renamed: %s",
			    due, strerror(-rc));
	else
		vm_unit_log(vm, "the VM boots for the first time");
}

bool vm_installer_has_run(const struct vm *vm)
{
	g_autofree char *changes = read_changes(vm, IN_FOLDER(vm, FIRST_BOOT_BEGUN));
	return changes && first_boot_ends_at_reboot(changes);
}
