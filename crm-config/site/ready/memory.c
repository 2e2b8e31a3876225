// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/ready/memory.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/param.h>

#include "base/files/dir.h"
#include "base/paths.h"
#include "crm-config/site/host/parts.h"

int ready_print_spare_memory(void)
{
	static struct host_domain domain; /* large */
	struct vt_unitconf unit;
	struct host_memory memory;
	char problem[200] = "there is no memory", **names = NULL;
	struct host_libvirt *libvirt = host_libvirt_open(problem, sizeof problem);
	if (!libvirt || problem[0])
		return VT_READY_EXIT_UNKNOWN;
	int count = vt_unit_files(VT_UNIT_DIR, &names);
	if (count < 0)
		return VT_READY_EXIT_UNKNOWN;
	host_inspect_memory(&memory);
	for (int i = 0; i < count; i++) {
		if (vt_unitconf_load(&unit, VT_UNIT_DIR, names[i], NULL) < 0)
			continue;
		domain = (struct host_domain){};
		host_inspect_domain(libvirt, &unit, "", &domain);
		host_memory_add(&memory, &domain);
	}
	vt_unit_files_free(names, count);
	printf("%" PRIu64 "\n", memory.available - MIN(memory.available, memory.coming));
	return 0;
}
