/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads untrusted JSON. A value that is missing or of another type reads as "", 0, false or NULL,
 * and so do the members of NULL. Returned values and strings belong to their document.
 */
#ifndef VMTWIN_BASE_TEXT_JSON_READ_H
#define VMTWIN_BASE_TEXT_JSON_READ_H

#include "base/text/json.h"

/*
 * Parses the bytes and returns the object, which the caller frees with json_object_put(). Returns
 * NULL if they are no JSON object or exceed 16 MiB.
 */
struct json_object *vt_json_parse(const char *bytes, size_t len);
/*
 * Parses the file and returns the object, which the caller frees with json_object_put(). Returns
 * NULL with errno set on failure: EBADMSG if the file holds no JSON object or exceeds 16 MiB.
 */
struct json_object *vt_json_load(const char *path);

/* Returns the member key of object, or NULL if there is none. */
struct json_object *vt_json_get(const struct json_object *object, const char *key);
/* Returns the number of elements, or 0 if array is NULL or no array. */
size_t vt_json_count(const struct json_object *array);
/* Returns the element at index, or NULL if there is none. */
struct json_object *vt_json_at(const struct json_object *array, size_t index);

/* Returns the string in value, or "" if value is NULL or no string. */
const char *vt_json_as_text(struct json_object *value);
/* Returns the string under key, or "" if the member is missing or no string. */
const char *vt_json_get_text(const struct json_object *object, const char *key);
/*
 * Returns the integer under key. Returns 0 if it is missing, no integer, negative, or 2^62 or more,
 * so that sums and differences of two results do not overflow.
 */
int64_t vt_json_get_number(const struct json_object *object, const char *key);
/* Returns the boolean under key, or false if the member is missing or no boolean. */
bool vt_json_get_bool(const struct json_object *object, const char *key);
/* Returns the id that vt_json_id() stored under key as a hexadecimal string, or 0 if none. */
uint64_t vt_json_get_id(const struct json_object *object, const char *key);

#endif
