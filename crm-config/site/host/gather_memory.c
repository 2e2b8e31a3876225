// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds out how much memory this host has left, and how much the VMs would need. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/files/dir.h"
#include "crm-config/site/host/parts.h"
#include "vm/files/memory.h"
#include "backup/drill/end.h"

#define PAGES_DIR "/sys/kernel/mm/hugepages"
#define PAGES_PREFIX "hugepages-"

static uint64_t pages_in(uint64_t size, const char *file)
{
	char path[128];
	snprintf(path, sizeof path, PAGES_DIR "/" PAGES_PREFIX "%llukB/%s",
		 (unsigned long long)size, file);
	return vm_number_in(path, "");
}

static struct host_pages inspect_pages(uint64_t size)
{
	return (struct host_pages){.size = size,
				   .count = pages_in(size, "nr_hugepages"),
				   .free = pages_in(size, "free_hugepages") * size};
}

/* Drills give their memory back before a VM starts. */
void host_inspect_memory(struct host_memory *m)
{
	static const char info[] = "/proc/meminfo";
	unsigned sizes = 1;
	*m = (struct host_memory){.total = vm_number_in(info, "MemTotal:") +
					   vm_number_in(info, "SwapTotal:"),
				  .available =
				      vm_number_in(info, "MemAvailable:") + drill_memory_kib(),
				  .pages = {inspect_pages(vm_number_in(info, "Hugepagesize:"))}};
	VT_DIR_EACH (e, PAGES_DIR) {
		bool pages = strncmp(e.name, PAGES_PREFIX, strlen(PAGES_PREFIX)) == 0;
		uint64_t size = pages ? strtoull(e.name + strlen(PAGES_PREFIX), NULL, 10) : 0;
		if (size && sizes < HOST_PAGE_SIZES && size != m->pages[0].size)
			m->pages[sizes++] = inspect_pages(size);
	}
}

const struct host_pages *host_pages_of(const struct host_memory *m, const struct host_domain *d)
{
	for (const struct host_pages *p = m->pages; p < m->pages + HOST_PAGE_SIZES && p->size; p++)
		if (p->size == d->page_kib || d->page_kib == DEF_PAGE_DEFAULT)
			return p;
	return NULL;
}

void host_memory_add(struct host_memory *m, const struct host_domain *d)
{
	const struct host_pages *p = host_pages_of(m, d);
	if (d->running)
		return;
	if (p)
		m->pages[p - m->pages].coming += d->memory_kib;
	else if (!d->page_kib)
		m->coming += d->memory_kib;
}
