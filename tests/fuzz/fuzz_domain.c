// SPDX-License-Identifier: GPL-2.0-or-later
/* libvirt's XML, of a domain, its status and capabilities: any bytes. */
#include "tests/fuzz/fuzz.h"

#include "commands/steps/adopt/adopt.h"
#include "crm-config/site/host/parts.h"
#include "vm/running/arrival.h"
#include "vm/running/features.h"
#include "vm/disks/lacks.h"
#include "vm/running/live.h"
#include "vm/trial/copy.h"

static void check_values(struct def_vm def)
{
	require(def.valid || (!def.disks && !def.needs && !def.secrets));
	require(def.name && def.nvram.place && def.tpm.state && def.memory_file);
	for (const struct def_disk *d = def.disks; d; d = d->next)
		require(def_disk(&def, d->target) && (d->written ? !d->optional : !d->lasting));
	for (const struct def_secret *s = def.secrets; s; s = s->next)
		require(s->name[0] && s->of[0]);
	const struct vt_disks where = {.directory = "/u", .at = "/nonexistent"};
	for (const struct vm_missing_file *l =
		 vm_find_missing_files(&def, where, &(struct vm_states){.count = 0});
	     l; l = l->next)
		require(l->error > 0 && l->of[0]);
	def_free(&def);
}

static void read_domain(const char *text)
{
	static struct host_domain d;
	struct vt_fail fail = {.code = 0};
	d = (struct host_domain){.disks = 0};
	int rc = host_domain_parse(&d, text, &fail);
	require(rc == 0 || (rc == -EINVAL && fail.code == rc && fail.text[0]));
	require(d.disks <= HOST_DISKS_MAX && memchr(d.machine, '\0', sizeof d.machine) &&
		memchr(d.cpu_mode, '\0', sizeof d.cpu_mode));
	for (unsigned i = 0; i < d.disks; i++) {
		const struct host_vdisk *v = &d.disk[i];
		require(memchr(v->target, '\0', sizeof v->target) &&
			memchr(v->cache, '\0', sizeof v->cache) &&
			memchr(v->format, '\0', sizeof v->format) &&
			memchr(v->source, '\0', sizeof v->source));
	}
	require(d.needs <= HOST_NEEDS_MAX);
	for (unsigned i = 0; i < d.needs; i++) {
		const struct host_need *n = &d.need[i];
		require(n->kind < DEF_NEED_KINDS && n->name[0] &&
			memchr(n->name, '\0', sizeof n->name) && memchr(n->of, '\0', sizeof n->of));
	}
}

static void read_capabilities(const char *text)
{
	static struct host_facts facts;
	facts = (struct host_facts){.cpu = ""};
	int rc = host_capabilities_parse(&facts, text, "x86_64");
	require(rc == 0 || rc == -EINVAL);
	require(memchr(facts.cpu, '\0', sizeof facts.cpu) &&
		memchr(facts.machines, '\0', sizeof facts.machines));
	require(!strstr(facts.machines, "  "));
}

static bool has_devices(void *, const char *network)
{
	return network[0] == 'f';
}

static void make_copy(const char *text)
{
	static const struct trial_copy how = {.name = "copy",
					      .directory = "/u",
					      .nvram = "/v",
					      .has_devices = has_devices};
	xmlDoc *doc = vt_xml_read(text);
	if (!doc)
		return;
	xmlNode *domain = xmlDocGetRootElement(doc);
	trial_make_copy(domain, &how);
	require(!vt_xml_child(vt_xml_child(domain, "devices"), "disk"));
	trial_add_disk(domain, &how, "/u/disk", domain, true);
	xmlFreeDoc(doc);
}

static void adopt(const char *text)
{
	static struct adopt_sources all;
	struct adopt_files files = {.count = 0};
	struct vt_fail fail = {.code = 0};
	require(adopt_xml_sources(NULL, text, "vm", &all, &fail) == 0 || fail.text[0]);
	for (unsigned i = 0; i < all.count; i++)
		require(adopt_files_add(&files, all.source[i].path, "image") == 0);
	free(adopt_xml_rewrite(text, &(struct adopt_rewrite){.files = &files, .directory = "/u"}));
	free(files.file);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = text_of(data, size);
	check_values(def_read_wrapped(text));
	check_values(def_read_snapshot(text));
	read_domain(text);
	read_capabilities(text);
	make_copy(text);
	adopt(text);
	struct vm_live live;
	require(vm_live_judge(text, NULL, &live) || !live.own_cpu);
	struct vt_fail fail;
	char *needs = vm_arrival_needs(NULL, text, "/u");
	require(vm_arrival_check(NULL, needs ? needs : text, "host2", &fail) == 0 || fail.text[0]);
	free(needs);
	free(vm_features_lacking(text, "fpu sse2"));
	free(text);
	return 0;
}
