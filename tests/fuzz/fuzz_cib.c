// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Any bytes as a cluster's CIB: what the check reads of it, and a unit put into it and taken out
 * again. Refused, it is as it was; accepted, a second time there is nothing to do.
 */
#include "tests/fuzz/fuzz.h"

#include <libxml/hash.h>
#include <stdio.h>

#include "crm-config/plan/cib/build.h"
#include "crm-config/plan/cib/read.h"
#include "crm-config/plan/cib/merge.h"
#include "crm-config/plan/cib/normal.h"
#include "crm-config/plan/cib/owned.h"

static const char unit_file[] =
    "directory = /var/lib/libvirt/images/vm1\nhosts = host1 host2\nprefer = host1\nrequire_ping = "
    "192.0.2.1\n"
    "ring0 = 10.0.0.1 10.0.0.2\nfence.host1 = fence_ipmilan ip=10.0.0.101 username=a "
    "password_script=/etc/p\n"
    "fence.host2 = fence_ipmilan ip=10.0.0.102 username=a password_script=/etc/p\n";

static const xmlDoc *wanted(void)
{
	static xmlDoc *doc;
	static struct config_model model;
	struct config_wanted all = {.site = true, .unit = {true}};
	struct vt_fail fail = {.code = 0};
	if (doc)
		return doc;
	struct config_model_reader *reader = config_model_begin(&model);
	int rc = -ENOMEM;
	if (reader)
		rc = config_model_add(reader, "vm1", unit_file, "vm1.conf", &fail);
	if (rc == 0)
		rc = config_model_end(reader, &fail);
	if (rc < 0)
		fprintf(stderr, "%s\n", fail.text);
	require(rc == 0);
	doc = config_cib_build(&model, &all);
	require(doc != NULL);
	return doc;
}

static bool same(const xmlDoc *a, const xmlDoc *b)
{
	struct config_lines x = config_normal(a), y = config_normal(b);
	bool equal = config_lines_same(&x, &y);
	config_lines_free(&x);
	config_lines_free(&y);
	return equal;
}

static bool add_ids(const xmlNode *in, xmlHashTable *ids)
{
	for (const xmlNode *n = in->children; n; n = n->next) {
		if (n->type != XML_ELEMENT_NODE)
			continue;
		const char *id = vt_xml_attr(n, "id");
		if ((id[0] &&
		     xmlHashAddEntry(ids, (const xmlChar *)id, (void *)(uintptr_t)n) != 0) ||
		    !add_ids(n, ids))
			return false;
	}
	return true;
}

/* As Pacemaker lets it be: each id once. */
static bool ids_are_unique(const xmlDoc *doc)
{
	xmlHashTable *ids = xmlHashCreate(64);
	require(ids != NULL);
	bool unique = add_ids(config_configuration(doc), ids);
	xmlHashFree(ids, NULL);
	return unique;
}

static void put_in_again(xmlDoc *doc, const struct config_owned *owned)
{
	struct vt_fail fail = {.code = 0};
	xmlDoc *once = xmlCopyDoc(doc, 1);
	require(once && ids_are_unique(doc));
	require(config_merge(doc, wanted(), owned->id, &fail) == 0 && same(doc, once));
	xmlFreeDoc(once);
}

static void tell(const xmlDoc *doc, const xmlDoc *before)
{
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&text, &size);
	require(out != NULL);
	struct config_lines x = config_normal(before), y = config_normal(doc);
	config_lines_diff(out, &x, &y);
	config_lines_free(&x);
	config_lines_free(&y);
	config_print_rule_conflicts(out, doc, wanted());
	fclose(out);
	free(text);
}

static void put_in(const xmlDoc *before)
{
	struct config_owned owned;
	struct vt_fail fail = {.code = 0};
	bool unique = ids_are_unique(before);
	require(config_owned_init(&owned, 1));
	int rc = config_owned_add(&owned, before, "vm1", false, &fail);
	xmlDoc *doc = xmlCopyDoc((xmlDoc *)before, 1);
	require(doc && (rc == 0 || (rc == -EEXIST && fail.text[0])));
	if (rc == 0) {
		rc = config_merge(doc, wanted(), owned.id, &fail);
		require(rc == 0 || (rc == -EEXIST && fail.text[0] && same(doc, before)));
	}
	if (rc == 0) {
		tell(doc, before);
		if (unique)
			put_in_again(doc, &owned);
		rc = config_colocate_with_copies(doc,
						 (const char *const[]){"vm1-mirror-clone", NULL},
						 &fail);
		require(rc == 0 || (rc == -EINVAL && fail.text[0]));
		require(!unique || ids_are_unique(doc));
	}
	xmlFreeDoc(doc);
	config_owned_free(&owned);
}

static void take_out(xmlDoc *doc)
{
	struct config_owned owned;
	struct vt_fail fail = {.code = 0};
	require(config_owned_init(&owned, 1));
	if (config_owned_add(&owned, doc, "vm1", false, &fail) == 0) {
		require(config_remove_resources(doc, owned.id) == (owned.count > 0));
		for (unsigned i = 0; i < owned.count; i++)
			require(!config_child_of_id(config_section(doc, "resources"), "primitive",
						    owned.id[i]));
	}
	config_owned_free(&owned);
}

static void check_read(const char *text)
{
	static struct config_cib cib;
	struct vt_fail fail = {.code = 0};
	int rc = config_cib_parse(&cib, text, "fuzz", &fail);
	require(rc == 0 || (rc == -EINVAL && fail.code == rc && fail.text[0]));
	require(rc != 0 || (cib.devices <= CONFIG_DEVICES_MAX && cib.levels <= CONFIG_LEVELS_MAX &&
			    cib.locations <= CONFIG_LOCATIONS_MAX &&
			    cib.resources <= CONFIG_RESOURCES_MAX && cib.aways <= CONFIG_AWAY_MAX));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct vt_fail fail = {.code = 0};
	char *text = text_of(data, size);
	check_read(text);
	xmlDoc *doc = config_tree_parse(text, "fuzz", &fail);
	require(doc || (fail.code == -EINVAL && fail.text[0]));
	if (doc) {
		put_in(doc);
		take_out(doc);
		xmlFreeDoc(doc);
	}
	free(text);
	return 0;
}
