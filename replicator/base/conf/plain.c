// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/plain.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

/* Returns the position of word, in any letter case, in a list separated by blanks, or NULL. */
static const char *find(const char *list, const char *word)
{
	for (size_t len; (len = strcspn(list, " ")) > 0; list += len + (list[len] == ' '))
		if (strncasecmp(list, word, len) == 0 && !word[len])
			return list;
	return NULL;
}

/*
 * Spells name as it is in hosts. That is unambiguous, because the two hosts' names differ in more
 * than letter case.
 */
static void spell_host(char *name, const char *hosts)
{
	const char *host = find(hosts, name);
	for (; host && *name; name++)
		*name = *host++;
}

const char *vt_plain_key(const char *typed, const char *hosts, char out[VT_CONF_LINE_MAX])
{
	char *at = out;
	snprintf(out, VT_CONF_LINE_MAX, "%s", typed);
	for (; *at && *at != '.'; at++)
		*at = strchr("- ", *at) ? '_' : (char)tolower((unsigned char)*at);
	if (*at)
		spell_host(at + 1, hosts);
	return out;
}

static bool means(const struct vt_key *key, const char *typed, const char *word)
{
	static const char *const alike[] = {
	    "yes y true on enable enabled 1",
	    "no n false off disable disabled 0 none never",
	    "0 unlimited",
	    "auto automatic",
	    "sync synchronous",
	    "async asynchronous",
	};
	/* A host may be called "off", and after 0 seconds is not "never". */
	bool literal =
	    key->names || (key->kind != VT_KEY_IS_CHOICE && isdigit((unsigned char)*typed));
	for (size_t i = 0; !literal && i < sizeof alike / sizeof alike[0]; i++)
		if (find(alike[i], typed) && find(alike[i], word))
			return true;
	return strcmp(typed, word) == 0;
}

/* "PING: 192.0.2.1" becomes "ping:192.0.2.1". */
static void spell_prefix(char *list, const char *prefix)
{
	size_t len = strlen(prefix);
	for (char *at = list; (at = strcasestr(at, prefix)); at += len) {
		const char *rest = at + len + (at[len] == ' ');
		if (at == list || at[-1] == ' ')
			memmove(mempcpy(at, prefix, len), rest, strlen(rest) + 1);
	}
}

static void cut_suffix(char *value, const char *suffixes)
{
	for (char *at = value; *at && *++at;)
		if (find(suffixes, at))
			*at = '\0';
}

const char *vt_plain_value(const struct vt_key *key, const char *typed, const char *hosts,
			   char out[VT_CONF_LINE_MAX])
{
	char spelt[VT_QUANTITY_TEXT];
	const char *const *words = key->choices;
	vt_plain_key(typed, "", out); /* fixed words are written like keys */
	for (size_t i = 0; i < VT_KEY_CHOICES_MAX && words[i]; i++)
		if (means(key, out, words[i]))
			return strcpy(out, words[i]);
	snprintf(out, VT_CONF_LINE_MAX, "%s", typed);
	for (size_t i = 0; i < VT_KEY_CHOICES_MAX && words[i]; i++)
		if (strchr(words[i], ':'))
			spell_prefix(out, words[i]);
	if (key->suffixes)
		cut_suffix(out, key->suffixes);
	if (key->kind == VT_KEY_IS_NUMBER)
		vt_conf_trim(out);
	if (key->names == VT_KEY_NAMES_HOST)
		spell_host(out, hosts);
	for (char *at = out; key->names == VT_KEY_NAMES_UNITS && *at; at++)
		*at = (char)tolower((unsigned char)*at);
	if (vt_conf_spelling(key->syntax, out, spelt) != out)
		strcpy(out, spelt);
	return out;
}
