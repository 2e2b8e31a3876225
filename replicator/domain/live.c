// SPDX-License-Identifier: GPL-2.0-or-later
#include "domain/live.h"

#include <limits.h>
#include <stdlib.h>

#include "base/text/xml.h"
#include "domain/file.h"

static bool is(const xmlNode *n, const char *attribute, const char *value)
{
	return strcmp(vt_xml_attr(n, attribute), value) == 0;
}

static const char *device_obstacle(const xmlNode *d)
{
	if (vt_xml_is(d, "hostdev") || (vt_xml_is(d, "interface") && is(d, "type", "hostdev")))
		return "it uses a device of its host (hostdev)";
	if (vt_xml_is(d, "tpm") && is(vt_xml_child(d, "backend"), "type", "passthrough"))
		return "it uses the TPM of its host";
	if (vt_xml_is(d, "filesystem"))
		return "it uses a directory of its host (filesystem)";
	if (vt_xml_is(d, "shmem"))
		return "it shares memory with its host (shmem)";
	return NULL;
}

/* Without a frequency the guest's clock would run at another speed there. */
static bool has_bare_invtsc(const xmlNode *domain)
{
	const xmlNode *cpu = vt_xml_child(domain, "cpu"), *clock = vt_xml_child(domain, "clock");
	for (const xmlNode *n = clock ? clock->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "timer") && is(n, "name", "tsc") && !is(n, "frequency", ""))
			return false;
	for (const xmlNode *n = cpu ? cpu->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "feature") && is(n, "name", "invtsc") &&
		    !is(n, "policy", "disable"))
			return true;
	return false;
}

static const char *obstacle(const xmlNode *status, const xmlNode *domain)
{
	const xmlNode *devices = vt_xml_child(domain, "devices");
	for (const xmlNode *d = devices ? devices->children : NULL; d; d = d->next)
		if (device_obstacle(d))
			return device_obstacle(d);
	if (has_bare_invtsc(domain))
		return "its processor has the feature invtsc, but its timer tsc has no frequency";
	if (vt_xml_child(vt_xml_child(status, "backups"), "domainbackup"))
		return "a backup of it is running";
	if (is(vt_xml_child(status, "blockjobs"), "active", "yes"))
		return "a block job (copy, commit or pull) is running";
	return NULL;
}

bool vm_cpu_is_hosts(const xmlNode *cpu)
{
	return is(cpu, "mode", "host-passthrough") || is(cpu, "mode", "maximum");
}

bool vm_live_judge(const char *text, struct vm_live *out)
{
	xmlDoc *doc = vt_xml_read(text);
	const xmlNode *status = doc ? xmlDocGetRootElement(doc) : NULL;
	const xmlNode *domain = vt_xml_child(status, "domain"), *cpu = vt_xml_child(domain, "cpu");
	*out = (struct vm_live){
	    .obstacle = obstacle(status, domain),
	    .own_cpu = vm_cpu_is_hosts(cpu),
	};
	xmlFreeDoc(doc);
	return domain != NULL;
}

char *vm_status_read(const char *domain)
{
	char path[PATH_MAX];
	struct vt_fail doubt, fail = {.code = 0};
	snprintf(path, sizeof path, VM_STATUS_DIR "/%s.xml", domain);
	return vm_read_file(path, &doubt, &fail);
}

bool vm_live_look(const char *domain, struct vm_live *out)
{
	char *text = vm_status_read(domain);
	bool runs = vm_live_judge(text ? text : "", out);
	free(text);
	return runs;
}

void vm_live_cpu(char out[VM_CPU_TEXT])
{
	/* x86, then Arm */
	static const char *const keys[] = {"vendor_id", "cpu family", "model", "CPU implementer",
					   "CPU part"};
	char line[256];
	size_t len = 0;
	FILE *in = fopen("/proc/cpuinfo", "re");
	snprintf(out, VM_CPU_TEXT, "unknown");
	while (in && fgets(line, sizeof line, in) && line[0] != '\n' && len < VM_CPU_TEXT) {
		char *value = line, *key = strsep(&value, ":");
		key[strcspn(key, "\t")] = '\0';
		for (size_t i = 0; value && i < sizeof keys / sizeof keys[0]; i++)
			if (strcmp(key, keys[i]) == 0)
				len += (size_t)snprintf(out + len, VM_CPU_TEXT - len, "%.*s",
							(int)strcspn(value + !len, "\n"),
							value + !len);
	}
	if (in)
		fclose(in);
}
