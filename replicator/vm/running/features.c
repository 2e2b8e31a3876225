// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/features.h"

#include "base/text/xml.h"
#include "vm/definition/definition_cpu.h"
#include "vm/files/auto.h"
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
	char name[NAME_MAX_BYTES];
	GString *chosen = g_string_new("");
	while (next_name(&list, name))
		if (is_chosen(name, by))
			g_string_append_printf(chosen, "%s%s", chosen->len ? " " : "", name);
	return g_string_free(chosen, false);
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
	g_autofree char *all =
	    virConnectBaselineHypervisorCPU(h->conn, or_null(h->emulator), NULL, NULL,
					    or_null(h->type), &cpu_xml, 1,
					    VIR_CONNECT_BASELINE_CPU_EXPAND_FEATURES);
	if (!all)
		return NULL;
	return def_cpu_features(all);
}

/* libvirt compares all its models for each answer, and most VMs of a host ask the same. So answers
 * are kept for the life of the process, which is one move or one judgement of readiness. */
static char *remembered(const struct vm_hypervisor *h, const char *question,
			char *(*ask)(const struct vm_hypervisor *h, const char *question))
{
	static struct {
		char *key, *list;
	} known[REMEMBERED];
	if (!h->conn)
		return NULL;
	g_autofree char *key = g_strdup_printf("%s\n%s\n%s", h->type, h->emulator, question);
	unsigned i = 0;
	while (i < REMEMBERED && known[i].key && strcmp(known[i].key, key) != 0)
		i++;
	if (i == REMEMBERED)
		return ask(h, question);
	if (!known[i].key) {
		known[i].key = g_steal_pointer(&key);
		known[i].list = ask(h, question);
	}
	return g_strdup(known[i].list);
}

/* Returns the features of a <cpu> that has a model and changes to it. */
static char *expand(const struct vm_hypervisor *h, const xmlNode *cpu)
{
	g_autofree char *xml = def_cpu_model(cpu);
	if (!xml)
		return NULL;
	return remembered(h, xml, ask_baseline);
}

static char *ask_offer(const struct vm_hypervisor *h, const char *mode)
{
	char *list = NULL;
	g_autofree char *xml = virConnectGetDomainCapabilities(h->conn, or_null(h->emulator), NULL,
							       NULL, or_null(h->type), 0);
	g_autoptr(xmlDoc) doc = NULL;
	if (xml)
		doc = vt_xml_read(xml);
	const xmlNode *cpu = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "cpu");
	for (const xmlNode *n = cpu ? cpu->children : NULL; n && !list; n = n->next)
		if (strcmp(vt_xml_attr(n, "name"), mode) == 0)
			list = expand(h, n);
	return list;
}

char *vm_features_offered(const struct vm_hypervisor *h)
{
	return remembered(h, "host-model", ask_offer);
}

/* libvirt has turned host-model into a model by now. */
char *vm_features_used(const struct vm_hypervisor *h, const xmlNode *cpu)
{
	g_autofree char *offered = vm_features_offered(h);
	g_autofree char *of_model = NULL;
	if (!vm_cpu_is_hosts(def_cpu_mode(cpu)))
		of_model = expand(h, cpu);
	return vm_features_of_guest(cpu, offered, of_model);
}
