// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Expands SafeKit's macros. Each macro's value is worked out once, so the work is bounded by the
 * file's length times SAFEKIT_VALUE_MAX, however they refer to each other.
 */
#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/plan/safekit/safekit.h"

#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-."

enum { NOT_YET, UNDER_WAY, DONE };

static struct safekit_macro *find(struct safekit_doc *doc, const char *name, size_t len)
{
	for (unsigned i = 0; i < doc->macros; i++) {
		const char *known = doc->attr[doc->macro[i].name].value;
		if (strlen(known) == len && memcmp(known, name, len) == 0)
			return &doc->macro[i];
	}
	return NULL;
}

static int expand(struct safekit_doc *doc, struct safekit_attr *a, struct vt_fail *fail);

static int settle(struct safekit_doc *doc, struct safekit_macro *m, const struct safekit_attr *user,
		  struct vt_fail *fail)
{
	if (m->state == UNDER_WAY)
		return vt_fail(fail, -EINVAL, "%s:%u: the macro '%.60s' is defined by itself",
			       doc->path, user->line, doc->attr[m->name].value);
	if (m->state == DONE)
		return 0;
	m->state = UNDER_WAY;
	int rc = expand(doc, &doc->attr[m->value], fail);
	m->state = DONE;
	return rc;
}

/* Appends the value of the macro whose name stands between two '%'. */
static int put_macro(struct safekit_doc *doc, const struct safekit_attr *user, const char *name,
		     size_t len, GString *out, struct vt_fail *fail)
{
	struct safekit_macro *m = find(doc, name, len);
	if (!m)
		return vt_fail(fail, -EINVAL,
			       "%s:%u: %s: the macro '%%%.*s%%' is not defined; add <macro "
			       "name=\"%.*s\" value=\"...\"/>, or write the value itself",
			       doc->path, user->line, user->name, (int)len, name, (int)len, name);
	m->used = true;
	int rc = settle(doc, m, user, fail);
	if (rc == 0)
		g_string_append(out, doc->attr[m->value].value);
	return rc;
}

static int expand_into(struct safekit_doc *doc, const struct safekit_attr *a, GString *out,
		       struct vt_fail *fail)
{
	for (const char *at = a->value; *at;) {
		size_t name = *at == '%' ? strspn(at + 1, NAME_CHARS) : 0;
		if (name == 0 || name >= SAFEKIT_NAME_MAX || at[1 + name] != '%') {
			g_string_append_len(out, at, 1);
			at++;
			continue;
		}
		int rc = put_macro(doc, a, at + 1, name, out, fail);
		if (rc < 0)
			return rc;
		at += name + 2;
	}
	return 0;
}

/* Expands the macros in the value of a, in place. */
static int expand(struct safekit_doc *doc, struct safekit_attr *a, struct vt_fail *fail)
{
	if (!strchr(a->value, '%'))
		return 0;
	g_autoptr(GString) out = g_string_new("");
	int rc = expand_into(doc, a, out, fail);
	if (rc < 0)
		return rc;
	if (out->len >= SAFEKIT_VALUE_MAX)
		return vt_fail(fail, -EINVAL,
			       "%s:%u: %s: with its macros put in, the value is longer than %d "
			       "bytes",
			       doc->path, a->line, a->name, SAFEKIT_VALUE_MAX - 1);
	g_free(a->value);
	a->value = g_strdup(out->str);
	return 0;
}

static int define(struct safekit_doc *doc, const struct safekit_elem *e, struct vt_fail *fail)
{
	const struct safekit_attr *name = safekit_attr(doc, e, "name"),
				  *value = safekit_attr(doc, e, "value");
	if (!name || !value)
		return vt_fail(fail, -EINVAL, "%s:%u: a macro needs name=\"...\" and value=\"...\"",
			       doc->path, e->line);
	size_t len = strspn(name->value, NAME_CHARS);
	if (len == 0 || len >= SAFEKIT_NAME_MAX || name->value[len])
		return vt_fail(fail, -EINVAL,
			       "%s:%u: '%.60s' can't be a macro's name: 1 to %d letters, digits, "
			       "'_', '-' and '.'",
			       doc->path, name->line, name->value, SAFEKIT_NAME_MAX - 1);
	const struct safekit_macro *other = find(doc, name->value, len);
	if (other)
		return vt_fail(fail, -EINVAL, "%s:%u: the macro '%s' is already defined in line %u",
			       doc->path, name->line, name->value, doc->attr[other->name].line);
	if (doc->macros == SAFEKIT_MACROS_MAX)
		return vt_fail(fail, -EINVAL, "%s:%u: more than %d macros", doc->path, e->line,
			       SAFEKIT_MACROS_MAX);
	doc->macro[doc->macros++] = (struct safekit_macro){.name = (unsigned)(name - doc->attr),
							   .value = (unsigned)(value - doc->attr)};
	return 0;
}

/* SafeKit writes IPv6 addresses in brackets, which are removed. */
static void take_brackets(struct safekit_attr *a)
{
	size_t len = strlen(a->value);
	if ((strcmp(a->name, "addr") != 0 && strcmp(a->name, "laddr") != 0) || len < 3 ||
	    a->value[0] != '[' || a->value[len - 1] != ']' || !strchr(a->value, ':'))
		return;
	memmove(a->value, a->value + 1, len - 2);
	a->value[len - 2] = '\0';
}

int safekit_macros(struct safekit_doc *doc, struct vt_fail *fail)
{
	int rc = 0;
	for (unsigned i = 0; i < doc->elems && rc == 0; i++)
		if (strcmp(doc->elem[i].name, "macro") == 0)
			rc = define(doc, &doc->elem[i], fail);
	for (unsigned i = 0; i < doc->macros && rc == 0; i++)
		rc = settle(doc, &doc->macro[i], &doc->attr[doc->macro[i].value], fail);
	for (unsigned i = 0; i < doc->attrs && rc == 0; i++) {
		bool value = false;
		for (unsigned k = 0; k < doc->macros && !value; k++)
			value = doc->macro[k].value == i;
		if (!value)
			rc = expand(doc, &doc->attr[i], fail);
		if (!value && rc == 0)
			take_brackets(&doc->attr[i]);
	}
	return rc;
}

const struct safekit_attr *safekit_macro(const struct safekit_doc *doc, const char *name)
{
	for (unsigned i = 0; i < doc->macros; i++)
		if (strcmp(doc->attr[doc->macro[i].name].value, name) == 0)
			return &doc->attr[doc->macro[i].value];
	return NULL;
}

bool safekit_macro_used(const struct safekit_doc *doc, const char *name)
{
	for (unsigned i = 0; i < doc->macros; i++)
		if (doc->macro[i].used && strcmp(doc->attr[doc->macro[i].name].value, name) == 0)
			return true;
	return false;
}
