// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/json_read.h"

#include <errno.h>
#include <fcntl.h>
#include <json-c/json_tokener.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define BYTES_MAX (16 << 20)
#define NUMBER_MAX (INT64_C(1) << 62)

struct json_object *vt_json_parse(const char *bytes, size_t len)
{
	if (len > BYTES_MAX)
		return NULL;
	struct json_tokener *reader = json_tokener_new();
	if (!reader)
		return NULL;
	struct json_object *document = json_tokener_parse_ex(reader, bytes, (int)len);
	json_tokener_free(reader);
	if (json_object_is_type(document, json_type_object))
		return document;
	json_object_put(document);
	return NULL;
}

struct json_object *vt_json_load(const char *path)
{
	struct stat st;
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd < 0)
		return NULL;
	char *bytes = NULL;
	ssize_t len = -1;
	struct json_object *document = NULL;
	if (fstat(fd, &st) == 0 && st.st_size <= BYTES_MAX)
		bytes = malloc((size_t)st.st_size + 1);
	if (bytes)
		len = read(fd, bytes, (size_t)st.st_size);
	if (len > 0)
		document = vt_json_parse(bytes, (size_t)len);
	free(bytes);
	close(fd);
	errno = EBADMSG;
	return document;
}

struct json_object *vt_json_get(const struct json_object *object, const char *key)
{
	struct json_object *value = NULL;
	json_object_object_get_ex(object, key, &value);
	return value;
}

size_t vt_json_count(const struct json_object *array)
{
	if (json_object_is_type(array, json_type_array))
		return json_object_array_length(array);
	return 0;
}

struct json_object *vt_json_at(const struct json_object *array, size_t index)
{
	return index < vt_json_count(array) ? json_object_array_get_idx(array, index) : NULL;
}

const char *vt_json_as_text(struct json_object *value)
{
	if (json_object_is_type(value, json_type_string))
		return json_object_get_string(value);
	return "";
}

const char *vt_json_get_text(const struct json_object *object, const char *key)
{
	return vt_json_as_text(vt_json_get(object, key));
}

int64_t vt_json_get_number(const struct json_object *object, const char *key)
{
	const struct json_object *value = vt_json_get(object, key);
	if (!json_object_is_type(value, json_type_int))
		return 0;
	int64_t number = json_object_get_int64(value);
	return number < 0 || number >= NUMBER_MAX ? 0 : number;
}

bool vt_json_get_bool(const struct json_object *object, const char *key)
{
	const struct json_object *value = vt_json_get(object, key);
	return json_object_is_type(value, json_type_boolean) && json_object_get_boolean(value);
}

uint64_t vt_json_get_id(const struct json_object *object, const char *key)
{
	return strtoull(vt_json_get_text(object, key), NULL, 16);
}
