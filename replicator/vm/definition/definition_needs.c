// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Collects from the XML what a domain needs beside its disks. This file has the list itself, and
 * all needs that are not those of a device.
 */
#include <ctype.h>
#include <stdlib.h>

#include "base/text/shell.h"
#include "vm/definition/definition_parts.h"

/* QEMU's options that need nothing of the host, apart from the files that they name. */
#define PLAIN_OPTIONS                                                                              \
	"-acpitable -boot -fw_cfg -global -k -msg -name -no-acpi -no-hpet -no-reboot -overcommit " \
	"-rtc -set -smbios -uuid"

struct def_need *def_need_add(struct def_vm *d, enum def_need_kind kind, const char *name)
{
	if (!name[0])
		return NULL;
	struct def_need *need = def_alloc(d, sizeof *need);
	if (!need)
		return NULL;
	*need = (struct def_need){.kind = kind, .name = def_strdup(d, name), .uuid = ""};
	if (d->last_need)
		d->last_need->next = need;
	else
		d->needs = need;
	d->last_need = need;
	return need;
}

void def_directory_add(struct def_vm *d, const char *path)
{
	char dir[VT_PATH_MAX];
	const char *slash = strrchr(path, '/');
	vt_xml_copy(dir, sizeof dir, path);
	if (slash && slash > path && (size_t)(slash - path) < sizeof dir) {
		dir[slash - path] = '\0';
		def_need_add(d, DEF_DIRECTORY, dir);
	}
}

/* The name has to be one word in the text of an XML element. */
void def_doubt_add(struct def_vm *d, const char *name, const char *reason)
{
	char word[160];
	vt_xml_copy(word, sizeof word, name);
	for (char *c = word; *c; c++)
		if (!isalnum((unsigned char)*c) && !strchr("/@=:.-", *c))
			*c = '_';
	struct def_need *need = def_need_add(d, DEF_DOUBT, word);
	if (need)
		need->reason = reason;
}

/* ---- the machine ----------------------------------------------------------------------------- */

static void take_os(struct def_vm *d, const xmlNode *dom)
{
	static const struct {
		const char *element;
		enum def_need_kind kind;
	} files[] = {{"loader", DEF_FIRMWARE},
		     {"kernel", DEF_KERNEL},
		     {"initrd", DEF_INITRD},
		     {"dtb", DEF_DTB},
		     {"shim", DEF_FILE}};
	const xmlNode *os = vt_xml_child(dom, "os");
	def_need_add(d, DEF_NVRAM, d->nvram.place);
	def_need_add(d, DEF_TEMPLATE, d->nvram.template);
	for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
		def_need_add(d, files[i].kind, vt_xml_text(vt_xml_child(os, files[i].element)));
}

static void take_clock(struct def_vm *d, const xmlNode *clock)
{
	const char *zone = vt_xml_attr(clock, "timezone");
	bool is_rule = !strchr(zone, '/') && strpbrk(zone, "0123456789"); /* such as CET-1CEST */
	d->local_time =
	    vt_xml_has(clock, "offset", "localtime") || vt_xml_has(clock, "basis", "localtime");
	if (zone[0] && !is_rule)
		def_need_add(d, DEF_ZONE, VT_WORD("/usr/share/zoneinfo/%.200s", zone));
}

/* Adds the files in an argument such as "sig=SLIC,file=/srv/slic.bin". A romfile counts too. */
static void take_option_files(struct def_vm *d, const char *argument)
{
	for (const char *at = argument; (at = strstr(at, "file=/"));) {
		at += strlen("file=");
		def_need_add(d, DEF_FILE, VT_WORD("%.*s", (int)strcspn(at, ","), at));
	}
}

/*
 * Only plain options are searched for files, because another option may name a file that QEMU
 * creates.
 */
static void take_options(struct def_vm *d, const xmlNode *commandline)
{
	bool plain = false;
	for (const xmlNode *n = commandline->children; n; n = n->next) {
		if (!vt_xml_is(n, "arg"))
			continue;
		const char *argument = vt_xml_attr(n, "value");
		if (argument[0] == '-')
			plain = vt_word_in(PLAIN_OPTIONS, argument);
		if (plain)
			take_option_files(d, argument);
		else if (argument[0] == '-')
			def_doubt_add(d, VT_WORD("qemu:commandline/%.32s", argument),
				      "may make QEMU use anything of the host");
	}
}

/* ---- what any element may name --------------------------------------------------------------- */

/* Returns the highest number in a set, such as 6 for "1-4,^3,6". */
static unsigned long highest_in(const char *set)
{
	unsigned long highest = 0;
	for (char *end = NULL; *set; set = end + (*end != '\0')) {
		unsigned long n = strtoul(set + (*set == '^'), &end, 10);
		if (*set != '^' && n > highest)
			highest = n;
	}
	return highest;
}

static const char *owner_of(struct def_vm *d, const xmlNode *n)
{
	for (; n != d->node; n = n->parent) {
		if (vt_xml_is(n, "disk"))
			return def_strdup(d,
					  VT_WORD("disk %.64s",
						  vt_xml_attr(vt_xml_child(n, "target"), "dev")));
		if (vt_xml_is(n, "tpm") || vt_xml_is(n, "nvram"))
			return vt_xml_is(n, "tpm") ? "the TPM" : "the NVRAM";
	}
	return "a device";
}

/* user is an <encryption> or <auth> element. */
static void add_secret(struct def_vm *d, const xmlNode *user, const char *uuid, const char *usage)
{
	const struct def_need *need = def_need_add(d, DEF_SECRET, uuid[0] ? uuid : usage);
	struct def_secret **end = &d->secrets;
	while (*end)
		end = &(*end)->next;
	if (!need)
		return;
	*end = def_alloc(d, sizeof **end);
	if (*end)
		**end = (struct def_secret){.name = need->name,
					    .by_usage = !uuid[0],
					    .key = vt_xml_is(user, "encryption"),
					    .of = owner_of(d, user)};
}

static void take_names(struct def_vm *d, const xmlNode *n, unsigned long *processor)
{
	if (vt_xml_is(n, "secret"))
		add_secret(d, n->parent, vt_xml_attr(n, "uuid"), vt_xml_attr(n, "usage"));
	if (vt_xml_is(n, "encryption"))
		add_secret(d, n, vt_xml_attr(n, "secret"), ""); /* of a TPM */
	if (vt_xml_is(n, "filterref"))
		def_need_add(d, DEF_FILTER, vt_xml_attr(n, "filter"));
	if (vt_xml_is(n, "source"))
		def_need_add(d, DEF_POOL, vt_xml_attr(n, "pool"));
	if (vt_xml_is(n, "source") &&
	    vt_word_in("disk backingStore dataStore", (const char *)n->parent->name))
		def_take_disk_source(d, n);
	if (vt_xml_is(n, "entry"))
		def_need_add(d, DEF_FILE, vt_xml_attr(n, "file")); /* of fw_cfg */
	if (vt_xml_is(n, "table"))
		def_need_add(d, DEF_FILE, vt_xml_text(n)); /* of ACPI */
	if (vt_xml_is(n, "property") && vt_xml_attr(n, "value")[0] == '/')
		def_need_add(d, DEF_FILE, vt_xml_attr(n, "value")); /* of <qemu:override> */
	if (vt_xml_is(n, "commandline"))
		take_options(d, n);
	unsigned long pinned = highest_in(vt_xml_attr(n, "cpuset"));
	if (pinned > *processor)
		*processor = pinned;
}

/* libxml2 limits how deep elements lie. <metadata> belongs to other programs. */
static void take_below(struct def_vm *d, const xmlNode *parent, unsigned long *processor)
{
	for (const xmlNode *n = parent->children; n; n = n->next) {
		if (n->type != XML_ELEMENT_NODE || vt_xml_is(n, "metadata"))
			continue;
		take_names(d, n, processor);
		take_below(d, n, processor);
	}
}

void def_take_needs(struct def_vm *d)
{
	unsigned long processor = 0;
	take_os(d, d->node);
	take_clock(d, vt_xml_child(d->node, "clock"));
	for (xmlNode *n = xmlFirstElementChild(d->devices); n; n = xmlNextElementSibling(n))
		def_take_device(d, n);
	take_below(d, d->node, &processor);
	if (processor > 0)
		def_need_add(d, DEF_PROCESSOR, VT_WORD("%lu", processor));
}
