// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/unit_names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/files/dir.h"

#define LETTERS "abcdefghijklmnopqrstuvwxyz"
#define SEPARATORS " ,;"

bool vt_unit_name_is_reserved(const char *name)
{
	return strcmp(name, "twin") == 0 || strncmp(name, "power-", 6) == 0 ||
	       strncmp(name, "power2-", 7) == 0;
}

bool vt_unit_has_resource(const char *unit, const char *id)
{
	static const char *const suffix[] = {"-mirror",	    "-mirror-clone", "-drbd",
					     "-drbd-clone", "-ping",	     "-ping-clone"};
	size_t len = strlen(unit);
	for (size_t i = 0; i < sizeof suffix / sizeof suffix[0]; i++)
		if (strncmp(id, unit, len) == 0 && strcmp(id + len, suffix[i]) == 0)
			return true;
	return false;
}

bool vt_unit_names_clash(const char *a, const char *b)
{
	return strcmp(a, b) == 0 || vt_unit_has_resource(a, b) || vt_unit_has_resource(b, a);
}

static struct vt_unit_name find_unit(const char *dir, const char *word,
				     bool (*matches)(const struct vt_unitconf *, const char *))
{
	struct vt_unit_name found = {""};
	struct vt_unitconf conf;
	char **names = NULL;
	int count = vt_unit_files(dir, &names);
	for (int i = 0; i < count && !found.text[0]; i++)
		if (vt_unitconf_load(&conf, dir, names[i], NULL) == 0 && matches(&conf, word))
			snprintf(found.text, sizeof found.text, "%s", conf.name);
	if (count >= 0)
		vt_unit_files_free(names, count);
	return found;
}

static bool has_vm(const struct vt_unitconf *conf, const char *vm)
{
	return strcmp(conf->domain, vm) == 0;
}

static bool clashes(const struct vt_unitconf *conf, const char *name)
{
	return vt_unit_names_clash(conf->name, name);
}

struct vt_unit_name vt_unit_of_vm(const char *dir, const char *vm)
{
	return find_unit(dir, vm, has_vm);
}

struct listed {
	char vm[sizeof((struct vt_unitconf *)0)->domain];
	bool is_named;
};

/* Marks the unit that list begins with, and returns the rest. The longest name counts, so that the
 * VM "web test" is not taken for the unit web. Then exact spelling counts, and then a unit's name.
 */
static const char *take_name(const char *list, char **names, struct listed *units, int count)
{
	const char *quote = vt_conf_quote_end(list), *from = list + (quote != NULL);
	size_t best = 0, taken = strcspn(list, SEPARATORS);
	struct listed *found = NULL;
	for (int i = 0; i < 2 * count; i++) {
		const char *name = i < count ? names[i] : units[i - count].vm;
		size_t len = strlen(name), rank = 2 * len + (strncmp(from, name, len) == 0);
		if (len == 0 || rank <= best || strncasecmp(from, name, len) != 0 ||
		    (quote ? from + len != quote : !strchr(SEPARATORS, from[len])))
			continue;
		best = rank;
		taken = len;
		found = &units[i % count];
	}
	if (found)
		found->is_named = true;
	return quote ? quote + 1 : list + taken;
}

void vt_units_named(const char *dir, char *list, size_t cap)
{
	struct vt_unitconf conf;
	char **names = NULL;
	int count = vt_unit_files(dir, &names);
	struct listed *units = NULL;
	if (count > 0)
		units = calloc((size_t)count, sizeof *units);
	for (int i = 0; units && i < count; i++)
		if (vt_unitconf_load(&conf, dir, names[i], NULL) == 0)
			memcpy(units[i].vm, conf.domain, sizeof conf.domain);
	for (const char *at = list; units && *(at += strspn(at, SEPARATORS));)
		at = take_name(at, names, units, count);
	list[0] = '\0';
	for (int i = 0; units && i < count; i++) {
		size_t len = strlen(list);
		if (units[i].is_named && len + 1 + strlen(names[i]) < cap)
			snprintf(list + len, cap - len, "%s%s", len ? " " : "", names[i]);
	}
	free(units);
	if (count >= 0)
		vt_unit_files_free(names, count);
}

/*
 * Derives a unit's name from a VM's. The result begins with a letter, and has one '-' for each run
 * of characters that are not allowed.
 */
static struct vt_unit_name simplify(const char *vm)
{
	struct vt_unit_name name = {""};
	size_t len = 0;
	bool in_run = false;
	for (; *vm && len < VT_UNIT_NAME_MAX; vm++) {
		char c = *vm >= 'A' && *vm <= 'Z' ? LETTERS[*vm - 'A'] : *vm;
		bool fits = strchr(len > 0 ? LETTERS "0123456789._-" : LETTERS, c);
		if (fits || (len > 0 && !in_run))
			name.text[len++] = fits ? c : '-';
		in_run = !fits;
	}
	while (len > 0 && name.text[len - 1] == '-')
		name.text[--len] = '\0';
	return name;
}

static struct vt_unit_name candidate(const char *vm, unsigned number)
{
	struct vt_unit_name name, simple = simplify(vm);
	char end[16] = "";
	bool fits_as_it_is = vt_unit_name_ok(vm) && strchr(LETTERS, vm[0]);
	const char *stem = fits_as_it_is ? vm : simple.text;
	if (number > 1)
		snprintf(end, sizeof end, "-%u", number);
	snprintf(name.text, sizeof name.text, "%s%s", stem, end);
	bool usable = vt_unit_name_ok(name.text) && !vt_unit_name_is_reserved(name.text);
	const char *start = "";
	if (!usable)
		start = stem[0] ? "vm-" : "vm";
	int room = VT_UNIT_NAME_MAX - (int)(strlen(start) + strlen(end));
	snprintf(name.text, sizeof name.text, "%s%.*s%s", start, room, stem, end);
	return name;
}

struct vt_unit_name vt_unit_name_for(const char *dir, const char *vm,
				     bool (*is_taken)(void *ctx, const char *name), void *ctx)
{
	struct vt_unit_name name = vt_unit_of_vm(dir, vm);
	for (unsigned number = 1; !name.text[0]; number++) {
		name = candidate(vm, number);
		if (find_unit(dir, name.text, clashes).text[0] ||
		    (is_taken && is_taken(ctx, name.text)))
			name.text[0] = '\0';
	}
	return name;
}
