// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/features.h"

#include <stdlib.h>

#include "base/text/xml.h"
#include "vm/definition/definition_cpu.h"
#include "vm/running/live.h"

#define NAME_MAX_BYTES 64
#define REMEMBERED 8
#define QEMU_REPORTS_HT 10000000    /* 10.0 */
#define LIBVIRT_IGNORES_HT 11010000 /* 11.10 */

/* ---- lists ----------------------------------------------------------------------------------- */

/* Takes the next name from the list. Returns false at its end. */
static bool next_name(const char **list, char name[NAME_MAX_BYTES])
{
	*list += strspn(*list, " ");
	size_t len = strcspn(*list, " ");
	snprintf(name, NAME_MAX_BYTES, "%.*s", (int)len, *list);
	*list += len;
	return len > 0;
}

static bool has(const char *list, const char *name)
{
	char each[NAME_MAX_BYTES];
	while (next_name(&list, each))
		if (strcmp(each, name) == 0)
			return true;
	return false;
}

static char *choose(const char *list, bool (*is_chosen)(const char *name, const void *by),
		    const void *by)
{
	char name[NAME_MAX_BYTES], *chosen = calloc(1, strlen(list) + 1), *end = chosen;
	while (chosen && next_name(&list, name))
		if (is_chosen(name, by))
			end = stpcpy(stpcpy(end, end > chosen ? " " : ""), name);
	return chosen;
}

/* Newer releases of libvirt add the details of VMX to their old models. QEMU has always had them
 * there, so an older libvirt only lacks their names. */
static bool is_of_model(const char *name, const void *of_model)
{
	return strncmp(name, "vmx-", 4) != 0 && has(of_model, name);
}

static bool is_absent(const char *name, const void *list)
{
	return !has(list, name);
}

/* The result is never more than is offered, because QEMU leaves out what its host cannot do. */
char *vm_features_of_guest(const xmlNode *cpu, const char *offered, const char *of_model)
{
	if (offered && vm_cpu_is_hosts(def_cpu_mode(cpu)))
		return choose(offered, def_cpu_leaves_on, cpu);
	if (!offered || !of_model)
		return NULL;
	return choose(offered, is_of_model, of_model);
}

char *vm_features_lacking(const char *used, const char *offered)
{
	if (!used || !offered)
		return NULL;
	return choose(used, is_absent, offered);
}

const char *vm_features_ht(const xmlNode *cpu)
{
	if (!vt_xml_has(cpu, "check", "full"))
		return "";
	if (def_cpu_requires(cpu, "ht"))
		return "listed";
	return def_cpu_shares_sockets(cpu) ? "unlisted" : "";
}

bool vm_features_ht_is_refused(const char *ht, unsigned long qemu, unsigned long libvirt,
			       const char *offered)
{
	if (libvirt >= LIBVIRT_IGNORES_HT)
		return false;
	if (qemu >= QEMU_REPORTS_HT)
		return strcmp(ht, "unlisted") == 0;
	return strcmp(ht, "listed") == 0 && !(offered && has(offered, "ht"));
}

/* ---- libvirt --------------------------------------------------------------------------------- */

static const char *or_null(const char *text)
{
	return text[0] ? text : NULL;
}

static char *ask_baseline(const struct vm_hypervisor *h, const char *cpu_xml)
{
	char *all = virConnectBaselineHypervisorCPU(h->conn, or_null(h->emulator), NULL, NULL,
						    or_null(h->type), &cpu_xml, 1,
						    VIR_CONNECT_BASELINE_CPU_EXPAND_FEATURES);
	char *list = NULL;
	if (all)
		list = def_cpu_features(all);
	free(all);
	return list;
}

/* libvirt compares all its models for each answer, and most VMs of a host ask the same. So answers
 * are kept for the life of the process, which is one move or one judgement of readiness. */
static char *remembered(const struct vm_hypervisor *h, const char *question,
			char *(*ask)(const struct vm_hypervisor *h, const char *question))
{
	static struct {
		char *key, *list;
	} known[REMEMBERED];
	char *key;
	unsigned i = 0;
	if (!h->conn || asprintf(&key, "%s\n%s\n%s", h->type, h->emulator, question) < 0)
		return NULL;
	while (i < REMEMBERED && known[i].key && strcmp(known[i].key, key) != 0)
		i++;
	if (i < REMEMBERED && !known[i].key) {
		known[i].key = key;
		known[i].list = ask(h, question);
	} else {
		free(key);
	}
	if (i == REMEMBERED)
		return ask(h, question);
	if (!known[i].list)
		return NULL;
	return strdup(known[i].list);
}

/* Returns the features of a <cpu> that has a model and changes to it. */
static char *expand(const struct vm_hypervisor *h, const xmlNode *cpu)
{
	char *xml = def_cpu_model(cpu);
	char *list = NULL;
	if (xml)
		list = remembered(h, xml, ask_baseline);
	free(xml);
	return list;
}

static char *ask_offer(const struct vm_hypervisor *h, const char *mode)
{
	char *list = NULL, *xml = virConnectGetDomainCapabilities(h->conn, or_null(h->emulator),
								  NULL, NULL, or_null(h->type), 0);
	xmlDoc *doc = NULL;
	if (xml)
		doc = vt_xml_read(xml);
	const xmlNode *cpu = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "cpu");
	for (const xmlNode *n = cpu ? cpu->children : NULL; n && !list; n = n->next)
		if (strcmp(vt_xml_attr(n, "name"), mode) == 0)
			list = expand(h, n);
	xmlFreeDoc(doc);
	free(xml);
	return list;
}

char *vm_features_offered(const struct vm_hypervisor *h)
{
	return remembered(h, "host-model", ask_offer);
}

/* libvirt has turned host-model into a model by now. */
char *vm_features_used(const struct vm_hypervisor *h, const xmlNode *cpu)
{
	char *offered = vm_features_offered(h);
	char *of_model = NULL;
	if (!vm_cpu_is_hosts(def_cpu_mode(cpu)))
		of_model = expand(h, cpu);
	char *used = vm_features_of_guest(cpu, offered, of_model);
	free(of_model);
	free(offered);
	return used;
}
