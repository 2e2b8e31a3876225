/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A backup holds each large file as segments, whose names have the hash of their content. So an
 * engine skips those that it has. This file has the names, and the list that says which file a
 * folder of segments belongs to (docs/internals/DISK-FORMAT.md). It is pure.
 */
#ifndef VMTWIN_BACKUP_SEGMENTS_SEGMENT_H
#define VMTWIN_BACKUP_SEGMENTS_SEGMENT_H

#include <glib.h>
#include <stdbool.h>
#include <stdint.h>

#include "mirror/store/written.h"

#define SEGMENTS_FILES "files"	      /* the unit's directory; its large files are empty there */
#define SEGMENTS_FOLDER "segments"    /* has FOLDER/GROUP/OFFSET-HASH */
#define SEGMENTS_LIST "segments.list" /* has a line for each large file */
#define SEGMENTS_LIST_MAX (32 << 20)  /* bytes */
/* Zeros at both ends of a segment are left out in these steps, which are borg's chunks too. */
#define SEGMENT_STEP (UINT64_C(256) << 10)
#define SEGMENT_GROUP_BYTES (256 * STORE_SEGMENT) /* of the file, for each group */
#define SEGMENT_HASH_BYTES 16
#define SEGMENT_NAME_TEXT 64

struct segment {
	uint64_t offset; /* in its file */
	uint32_t length; /* 0: it has only zeros, and is in no backup */
	uint8_t hash[SEGMENT_HASH_BYTES];
};

/*
 * Describes the `length` bytes that a file has at `offset`, which is a multiple of STORE_SEGMENT.
 * The result leaves out the zeros at both ends.
 */
struct segment segment_of(const uint8_t *bytes, uint64_t offset, size_t length);
/* Returns true if the s->length bytes have the segment's hash. */
bool segment_has_content(const struct segment *s, const uint8_t *bytes);
/* Returns true if both have the same place and hash. */
bool segment_equals(const struct segment *a, const struct segment *b);
/* Returns true if all bytes are zero. */
bool segment_is_zero(const uint8_t *bytes, size_t length);

/* Writes "GROUP/OFFSET-HASH" to out, and returns out. */
const char *segment_name(const struct segment *s, char out[SEGMENT_NAME_TEXT]);
/* Reads such a name into *s, and gives it this length. Returns false if either is not possible. */
bool segment_parse(struct segment *s, const char *name, uint64_t length);
/* Returns what the segment adds to its file's sum, which shows whether one is missing. */
uint64_t segment_sum(const struct segment *s);

/* A line of SEGMENTS_LIST. */
struct segmented_file {
	char *path;	 /* below SEGMENTS_FILES */
	uint64_t folder; /* the name of its folder in SEGMENTS_FOLDER, in hexadecimal */
	uint64_t length, sum;
};

/* Returns true if a file with this path and length is saved as segments. */
bool segments_are_for(const char *path, uint64_t length);
/* Returns the folder of the file with this path. */
uint64_t segments_folder_of(const char *path);
/*
 * Reads the folder's name with which `path` begins. Returns the rest of the path, which is empty
 * or begins with a slash, or NULL if there is no such name.
 */
const char *segments_parse_folder(const char *path, uint64_t *folder);
/* Appends the file's line to `list`. */
void segments_list_add(GString *list, const struct segmented_file *file);
/* Returns the struct segmented_file of each line, for g_array_unref(), or NULL if one is bad. */
GArray *segments_list_parse(const char *text);

#endif
