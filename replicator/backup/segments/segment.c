// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/segments/segment.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <xxhash.h>

#define FOLDER_DIGITS 16

bool segment_is_zero(const uint8_t *bytes, size_t length)
{
	return length == 0 || (bytes[0] == 0 && memcmp(bytes, bytes + 1, length - 1) == 0);
}

/* The bytes are in the order in which xxhsum prints them. */
static void hash(const uint8_t *bytes, size_t length, uint8_t out[SEGMENT_HASH_BYTES])
{
	XXH128_canonical_t digest;
	XXH128_canonicalFromHash(&digest, XXH3_128bits(bytes, length));
	memcpy(out, digest.digest, SEGMENT_HASH_BYTES);
}

struct segment segment_of(const uint8_t *bytes, uint64_t offset, size_t length)
{
	size_t first = 0, end = 0;
	for (size_t at = 0; at < length; at += SEGMENT_STEP) {
		size_t step = MIN(SEGMENT_STEP, length - at);
		if (segment_is_zero(bytes + at, step))
			continue;
		if (end == 0)
			first = at;
		end = at + step;
	}
	struct segment s = {.offset = offset + first, .length = (uint32_t)(end - first)};
	hash(bytes + first, s.length, s.hash);
	return s;
}

bool segment_has_content(const struct segment *s, const uint8_t *bytes)
{
	uint8_t found[SEGMENT_HASH_BYTES];
	hash(bytes, s->length, found);
	return memcmp(found, s->hash, sizeof found) == 0;
}

bool segment_equals(const struct segment *a, const struct segment *b)
{
	return a->offset == b->offset && a->length == b->length &&
	       memcmp(a->hash, b->hash, sizeof a->hash) == 0;
}

const char *segment_name(const struct segment *s, char out[SEGMENT_NAME_TEXT])
{
	int len = snprintf(out, SEGMENT_NAME_TEXT, "%06" PRIu64 "/%015" PRIu64 "-",
			   s->offset / SEGMENT_GROUP_BYTES, s->offset);
	for (size_t i = 0; i < sizeof s->hash; i++) {
		out[len++] = "0123456789abcdef"[s->hash[i] >> 4];
		out[len++] = "0123456789abcdef"[s->hash[i] & 15];
	}
	out[len] = '\0';
	return out;
}

bool segment_parse(struct segment *s, const char *name, uint64_t length)
{
	char own[SEGMENT_NAME_TEXT];
	const char *slash = strchr(name, '/'), *dash = strchr(name, '-');
	if (!slash || !dash || strlen(dash + 1) != 2 * sizeof s->hash)
		return false;
	s->offset = g_ascii_strtoull(slash + 1, NULL, 10);
	if (s->offset > INT64_MAX || length == 0 ||
	    length > STORE_SEGMENT - s->offset % STORE_SEGMENT)
		return false;
	s->length = (uint32_t)length;
	for (size_t i = 0; i < sizeof s->hash; i++)
		s->hash[i] = (uint8_t)(g_ascii_xdigit_value(dash[1 + 2 * i]) * 16 +
				       g_ascii_xdigit_value(dash[2 + 2 * i]));
	return strcmp(segment_name(s, own), name) == 0;
}

uint64_t segment_sum(const struct segment *s)
{
	return XXH3_64bits_withSeed(s->hash, sizeof s->hash, s->offset);
}

/* The shell's `read` must get the path back from its line. */
static bool is_plain(const char *path)
{
	return path[0] && !strchr(path, '\n') && !g_ascii_isspace(path[0]) &&
	       !g_ascii_isspace(path[strlen(path) - 1]);
}

bool segments_are_for(const char *path, uint64_t length)
{
	return length > STORE_SEGMENT && is_plain(path);
}

uint64_t segments_folder_of(const char *path)
{
	return XXH3_64bits(path, strlen(path));
}

const char *segments_parse_folder(const char *path, uint64_t *folder)
{
	if (strspn(path, "0123456789abcdef") != FOLDER_DIGITS ||
	    strcspn(path, "/") != FOLDER_DIGITS)
		return NULL;
	*folder = g_ascii_strtoull(path, NULL, 16);
	return path + FOLDER_DIGITS;
}

void segments_list_add(GString *list, const struct segmented_file *file)
{
	g_string_append_printf(list, "%016" PRIx64 " %" PRIu64 " %016" PRIx64 " %s\n", file->folder,
			       file->length, file->sum, file->path);
}

static void clear_file(void *file)
{
	g_free(((struct segmented_file *)file)->path);
}

static bool parse_line(GArray *files, const char *line)
{
	struct segmented_file file;
	g_auto(GStrv) words = g_strsplit(line, " ", 4);
	if (g_strv_length(words) != 4 || !is_plain(words[3]) ||
	    !g_ascii_string_to_unsigned(words[0], 16, 0, UINT64_MAX, &file.folder, NULL) ||
	    !g_ascii_string_to_unsigned(words[1], 10, 0, INT64_MAX, &file.length, NULL) ||
	    !g_ascii_string_to_unsigned(words[2], 16, 0, UINT64_MAX, &file.sum, NULL))
		return false;
	file.path = g_strdup(words[3]);
	g_array_append_val(files, file);
	return true;
}

GArray *segments_list_parse(const char *text)
{
	g_autoptr(GArray) files = g_array_new(false, false, sizeof(struct segmented_file));
	g_array_set_clear_func(files, clear_file);
	g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
	for (char **line = lines; *line; line++) {
		bool is_end = !line[1];
		if (is_end && **line)
			return NULL;
		if (!is_end && !parse_line(files, *line))
			return NULL;
	}
	return g_steal_pointer(&files);
}
