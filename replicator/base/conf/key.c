// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/key.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DIGITS_MAX 9 /* so many fit into 32 bits */

static void put_number(const struct vt_key *key, void *field, uint32_t number)
{
	assert(key->size == sizeof(bool) || key->size == 2 || key->size == 4);
	if (key->size == sizeof(bool))
		*(bool *)field = number;
	else if (key->size == 2)
		*(uint16_t *)field = (uint16_t)number;
	else
		*(uint32_t *)field = number;
}

static uint32_t get_number(const struct vt_key *key, const void *field)
{
	if (key->size == sizeof(bool))
		return *(const bool *)field;
	return key->size == 2 ? *(const uint16_t *)field : *(const uint32_t *)field;
}

/* Parses a number, or finds the index of a choice. Returns false if the value is invalid. */
static bool parse(const struct vt_key *key, const char *value, uint32_t *number)
{
	if (key->kind == VT_KEY_IS_NUMBER) {
		size_t n = strlen(value);
		*number = (uint32_t)strtoul(value, NULL, 10);
		return n <= DIGITS_MAX && strspn(value, "0123456789") == n && *number >= key->low &&
		       *number <= key->high;
	}
	for (*number = 0; *number < VT_KEY_CHOICES_MAX && key->choices[*number]; ++*number)
		if (strcasecmp(value, key->choices[*number]) == 0)
			return true;
	return false;
}

/*
 * Returns the key's unit for messages. The value is shown in this unit too, however it was typed.
 */
static const char *unit_of(const struct vt_key *key)
{
	if (key->syntax == VT_CONF_MS)
		return " (milliseconds)";
	if (key->syntax == VT_CONF_SECONDS)
		return " (seconds)";
	if (key->syntax == VT_CONF_MIB)
		return " (MiB)";
	return "";
}

const char *vt_key_store(const struct vt_key *key, void *holder, const char *value,
			 char why[VT_KEY_WHY])
{
	char *field = (char *)holder + key->offset;
	uint32_t number;
	assert(key->kind != VT_KEY_IS_OWN);
	if (key->kind == VT_KEY_IS_TEXT) {
		const char *fault = key->fault(value);
		if (fault || strlen(value) >= key->size)
			return fault ? fault : "too long";
		memcpy(field, value, strlen(value) + 1);
		return NULL;
	}
	if (!parse(key, value, &number)) {
		snprintf(why, VT_KEY_WHY, "%s%s", key->refusal, unit_of(key));
		return why;
	}
	put_number(key, field, number);
	return NULL;
}

static bool is_default(const struct vt_key *key, const char *field)
{
	uint32_t preset = 0;
	if (key->kind == VT_KEY_IS_TEXT)
		return strcmp(field, key->preset ? key->preset : "") == 0;
	return key->kind != VT_KEY_IS_OWN && (!key->preset || parse(key, key->preset, &preset)) &&
	       get_number(key, field) == preset;
}

void vt_key_hasten(const struct vt_key *key, void *holder)
{
	char *field = (char *)holder + key->offset;
	if (key->fast && is_default(key, field))
		put_number(key, field, key->fast);
}

bool vt_key_is_hastened(const struct vt_key *key, const void *holder)
{
	return key->fast && get_number(key, (const char *)holder + key->offset) == key->fast;
}

int vt_key_write(const struct vt_key *key, const void *holder, FILE *out)
{
	const char *field = (const char *)holder + key->offset;
	if (!key->always_written && is_default(key, field))
		return 0;
	const char *quote = key->kind == VT_KEY_IS_TEXT ? vt_conf_quotes(field) : "";
	if (!quote)
		return -EINVAL;
	fprintf(out, "%s = %s", key->name, quote);
	switch (key->kind) {
	case VT_KEY_IS_OWN:
		key->write(out, field);
		break;
	case VT_KEY_IS_NUMBER:
		fprintf(out, "%u", get_number(key, field));
		break;
	case VT_KEY_IS_CHOICE:
		fputs(key->choices[get_number(key, field)], out);
		break;
	case VT_KEY_IS_TEXT:
		fputs(field, out);
		break;
	}
	fprintf(out, "%s\n", quote);
	return 0;
}
