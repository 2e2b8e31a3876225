// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/next_start.h"

#include <errno.h>
#include <stdlib.h>

#include "base/text/shell.h"
#include "vm/disks/disks.h"
#include "vm/files/file.h"
#include "vm/definition/portable.h"

static char *fit_disks(const struct vt_unitconf *conf, const char *files, const char *text,
		       const struct vm_saved *saved, struct vt_fail *fail)
{
	struct vm_changes changes;
	struct vm_refusal refusal;
	const struct vm_disk *outside = vm_saved_outside(saved);
	if (outside) {
		vt_fail(fail, -EXDEV, "the newest data of disk %s is outside the unit, in %s",
			outside->target, outside->outside);
		return NULL;
	}
	char *portable = NULL;
	if (saved->intact)
		portable = vm_portable(text);
	char *xml = vm_disks_choose_images(portable ? portable : text, conf->directory, files,
					   saved, &changes, &refusal);
	free(portable);
	if (!xml)
		vt_fail(fail, -EINVAL, "the VM would not be started: %s", refusal.why.text);
	return xml;
}

char *vm_next_definition(const struct vt_unitconf *conf, const char *files, struct vm_saved *saved,
			 struct vt_fail *fail)
{
	struct vt_fail doubt, why = {.code = 0};
	char *xml = NULL;
	char *text = vm_read_file(VT_WORD("%s/%s.xml", files, conf->domain), &doubt, &why);
	if (!text) {
		vt_fail(fail, -ENOENT, "the VM's definition %s.xml cannot be used: %s",
			conf->domain, why.text);
	} else if (doubt.code != 0) {
		vt_fail(fail, -EPERM, "the VM's definition %s.xml cannot be used: %s", conf->domain,
			doubt.text);
	} else {
		vm_saved_parse(text, saved);
		text[saved->xml_len] = '\0';
		xml = fit_disks(conf, files, text, saved, fail);
	}
	free(text);
	return xml;
}
