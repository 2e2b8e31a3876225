/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reading JSON that may be anything: what is missing or of another type is "", 0, false or NULL,
 * and so are the members of NULL. */
#ifndef VMTWIN_BASE_TEXT_JSON_READ_H
#define VMTWIN_BASE_TEXT_JSON_READ_H

#include "base/text/json.h"

/* An object, to be freed by json_object_put; NULL: the bytes are none. */
struct json_object *vt_json_parse(const char *bytes, size_t len);
/* The same from a file. NULL with errno; EBADMSG: it is no object, or larger than 16 MiB. */
struct json_object *vt_json_load(const char *path);

struct json_object *vt_json_get(const struct json_object *object, const char *key);
size_t vt_json_count(const struct json_object *array);
struct json_object *vt_json_at(const struct json_object *array, size_t index);

const char *vt_json_as_text(struct json_object *value);
const char *vt_json_get_text(const struct json_object *object, const char *key);
/* From 0 to 2^62, so that sums and differences of two do not overflow. */
int64_t vt_json_get_number(const struct json_object *object, const char *key);
bool vt_json_get_bool(const struct json_object *object, const char *key);
uint64_t vt_json_get_id(const struct json_object *object, const char *key);

#endif
