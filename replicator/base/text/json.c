// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/json.h"

#include <stdlib.h>
#include <string.h>

#include "base/text/text.h"

#define REPLACEMENT "\xef\xbf\xbd" /* U+FFFD */

static void need_memory(bool got)
{
	if (got)
		return;
	fputs("vmtwin: out of memory\n", stderr);
	exit(EXIT_FAILURE);
}

/*
 * json-c passes any bytes on, but JSON is UTF-8 (RFC 8259). Returns a valid copy, which the caller
 * frees.
 */
static char *as_utf8(const char *text)
{
	char *valid = malloc(strlen(text) * strlen(REPLACEMENT) + 1), *end = valid;
	need_memory(valid);
	while (*text) {
		size_t n = vt_text_bytes(text);
		if (n)
			end = mempcpy(end, text, n);
		else
			end = stpcpy(end, REPLACEMENT);
		text += n ? n : 1;
	}
	*end = '\0';
	return valid;
}

/* To json-c, NULL is JSON's null. */
static void put(struct json_object *object, const char *key, struct json_object *value)
{
	char *valid = as_utf8(key);
	need_memory(json_object_object_add(object, valid, value) == 0);
	free(valid);
}

static struct json_object *add(struct json_object *object, const char *key,
			       struct json_object *made)
{
	need_memory(made);
	put(object, key, made);
	return made;
}

struct json_object *vt_json_begin(void)
{
	struct json_object *object = json_object_new_object();
	need_memory(object);
	return object;
}

const char *vt_json_line(struct json_object *document)
{
	const char *text =
	    json_object_to_json_string_ext(document, JSON_C_TO_STRING_SPACED |
							 JSON_C_TO_STRING_NOSLASHESCAPE);
	need_memory(text);
	return text;
}

void vt_json_end(struct json_object *document, FILE *out)
{
	fprintf(out, "%s\n", vt_json_line(document));
	json_object_put(document);
}

struct json_object *vt_json_object(struct json_object *object, const char *key)
{
	return add(object, key, json_object_new_object());
}

struct json_object *vt_json_array(struct json_object *object, const char *key)
{
	return add(object, key, json_object_new_array());
}

static struct json_object *append(struct json_object *array, struct json_object *made)
{
	need_memory(made && json_object_array_add(array, made) == 0);
	return made;
}

struct json_object *vt_json_element(struct json_object *array)
{
	return append(array, vt_json_begin());
}

void vt_json_append_text(struct json_object *array, const char *text)
{
	char *valid = as_utf8(text);
	append(array, json_object_new_string(valid));
	free(valid);
}

void vt_json_append_number(struct json_object *array, uint64_t number)
{
	append(array, json_object_new_uint64(number));
}

void vt_json_text(struct json_object *object, const char *key, const char *text)
{
	char *valid = as_utf8(text);
	add(object, key, json_object_new_string(valid));
	free(valid);
}

void vt_json_text_or_null(struct json_object *object, const char *key, const char *text)
{
	if (text[0])
		vt_json_text(object, key, text);
	else
		vt_json_null(object, key);
}

void vt_json_number(struct json_object *object, const char *key, uint64_t number)
{
	add(object, key, json_object_new_uint64(number));
}

void vt_json_id(struct json_object *object, const char *key, uint64_t id)
{
	char digits[17];
	snprintf(digits, sizeof digits, "%016llx", (unsigned long long)id);
	vt_json_text(object, key, digits);
}

void vt_json_bool(struct json_object *object, const char *key, bool value)
{
	add(object, key, json_object_new_boolean(value));
}

void vt_json_null(struct json_object *object, const char *key)
{
	put(object, key, NULL);
}
