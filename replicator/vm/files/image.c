// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/files/image.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <fcntl.h>
#include <unistd.h>

#define QCOW2_MAGIC 0x514649fbu /* "QFI", 0xfb */
/* Incompatible features of version 3. */
#define DIRTY 1u
#define CORRUPT 2u
#define DATA_FILE 4u
#define EXTENDED_L2 16u /* entries have 16 bytes, not 8 */
#define VERSION_2_HEAD 72
#define EXTENSION_FORMAT 0xe2792acau
#define EXTENSION_DATA_FILE 0x44415441u
#define L1_BYTES_MAX (32u << 20) /* as in QEMU */
#define EXTENSIONS_MAX 64	 /* the format knows five kinds */

bool vt_path_inside(const char *path, const char *dir)
{
	size_t n = strlen(dir);
	return strncmp(path, dir, n) == 0 && path[n] == '/' && !strstr(path + n, "/../");
}

/*
 * Applies one component of a path to out; "..", "." and "" are not names. Returns false if there is
 * no room.
 */
static bool step(char out[VT_PATH_MAX], const char *name, size_t n)
{
	size_t len = strlen(out);
	if (n == 0 || (n == 1 && name[0] == '.'))
		return true;
	if (n == 2 && name[0] == '.' && name[1] == '.') {
		char *slash = strrchr(out, '/');
		if (slash)
			*slash = '\0';
		return true;
	}
	if (len + 1 + n >= VT_PATH_MAX)
		return false;
	snprintf(out + len, VT_PATH_MAX - len, "/%.*s", (int)n, name);
	return true;
}

static bool walk(char out[VT_PATH_MAX], const char *path)
{
	while (*path) {
		size_t n = strcspn(path, "/");
		if (!step(out, path, n))
			return false;
		path += n + (path[n] == '/');
	}
	return true;
}

/*
 * Returns, in out, the path from json:{..."filename": "/PATH"...}. Returns "" if there is none, or
 * if it has quotes or backslashes.
 */
static const char *json_file(const char *name, char out[VT_PATH_MAX])
{
	static const char key[] = "\"filename\"";
	const char *at = strstr(name, key);
	if (!at)
		return "";
	at += sizeof key - 1;
	at += strspn(at, " :");
	size_t n = at[0] == '"' ? strcspn(at + 1, "\"\\") : 0;
	if (n == 0 || n >= VT_PATH_MAX || at[1] != '/' || at[n + 1] != '"')
		return "";
	memcpy(out, at + 1, n);
	out[n] = '\0';
	return out;
}

bool vt_path_resolve_backing(const char *path, const char *name, char out[VT_PATH_MAX])
{
	char file[VT_PATH_MAX];
	if (strncmp(name, "json:", 5) == 0)
		name = json_file(name, file);
	size_t first = strcspn(name, "/:");
	out[0] = '\0';
	if (!name[0] || name[first] == ':')
		return false;
	return (name[0] == '/' || (walk(out, path) && step(out, "..", 2))) && walk(out, name) &&
	       out[0];
}

static uint64_t big_endian(const uint8_t *p, unsigned bytes)
{
	uint64_t value = 0;
	for (unsigned i = 0; i < bytes; i++)
		value = value << 8 | p[i];
	return value;
}

bool vt_image_parse(const uint8_t head[VT_IMAGE_HEAD], struct vt_image *out)
{
	uint64_t version = big_endian(head + 4, 4);
	*out = (struct vt_image){.offset = big_endian(head + 8, 8),
				 .len = (uint32_t)big_endian(head + 16, 4)};
	if (big_endian(head, 4) != QCOW2_MAGIC || version < 2)
		return false;
	uint64_t features = version > 2 ? big_endian(head + 72, 8) : 0;
	uint64_t bits = big_endian(head + 20, 4), size = big_endian(head + 24, 8);
	out->disk_bytes = size;
	out->data_file = features & DATA_FILE;
	out->dirty = features & DIRTY;
	out->corrupt = features & CORRUPT;
	out->encrypted = big_endian(head + 32, 4) != 0;
	if (bits >= 9 && bits <= 21 && size <= INT64_MAX) {
		out->cluster = 1ull << bits;
		uint64_t covered = out->cluster * out->cluster / (features & EXTENDED_L2 ? 16 : 8);
		out->map = (size + covered - 1) / covered * out->cluster;
	}
	if (out->offset < 20 || out->len >= VT_PATH_MAX)
		out->len = 0;
	return true;
}

void vt_image_blank(uint8_t head[VT_IMAGE_SECTOR])
{
	uint64_t len = big_endian(head + 4, 4) > 2 ? big_endian(head + 100, 4) : VERSION_2_HEAD;
	memset(head + 8, 0, 12);  /* the backing file */
	memset(head + 32, 0, 4);  /* the encryption */
	memset(head + 60, 0, 12); /* the snapshots */
	head[79] &= (uint8_t) ~(DIRTY | DATA_FILE);
	memset(head + 88, 0, 8); /* the features that depend on an extension, such as bitmaps */
	if (len < VT_IMAGE_SECTOR)
		memset(head + len, 0, VT_IMAGE_SECTOR - len); /* the extensions */
}

int vt_image_read(int fd, struct vt_image *out, char name[VT_PATH_MAX])
{
	uint8_t head[VT_IMAGE_HEAD] = {};
	struct stat st;
	name[0] = '\0';
	if (fstat(fd, &st) != 0)
		return -errno;
	if (!S_ISREG(st.st_mode) && !S_ISBLK(st.st_mode))
		return 0;
	if (pread(fd, head, sizeof head, 0) < 0)
		return -errno;
	if (!vt_image_parse(head, out))
		return 0;
	if (out->offset > INT64_MAX ||
	    pread(fd, name, out->len, (off_t)out->offset) != (ssize_t)out->len)
		out->len = 0;
	name[out->len] = '\0';
	return 1;
}

/* Without an entry in the first level of its map, an image has no table of the second. */
bool vt_image_is_empty(int fd)
{
	static const uint8_t zeros[4096];
	uint8_t head[VT_IMAGE_HEAD], entries[sizeof zeros];
	if (pread(fd, head, sizeof head, 0) != sizeof head)
		return false;
	uint64_t left = 8 * big_endian(head + 36, 4), at = big_endian(head + 40, 8);
	if (left > L1_BYTES_MAX || at > INT64_MAX - L1_BYTES_MAX)
		return false;
	while (left > 0) {
		size_t len = left < sizeof entries ? (size_t)left : sizeof entries;
		if (pread(fd, entries, len, (off_t)at) != (ssize_t)len ||
		    memcmp(entries, zeros, len) != 0)
			return false;
		at += len;
		left -= len;
	}
	return true;
}

/* A name that is too long is truncated, and so names no file that exists. */
static int read_text(int fd, uint64_t offset, uint64_t len, char *out, size_t cap)
{
	ssize_t n = pread(fd, out, len < cap ? len : cap - 1, (off_t)offset);
	out[n > 0 ? n : 0] = '\0';
	return n < 0 ? -errno : 0;
}

/* Reads the names in the header's extensions. Returns 0 or a negative errno. */
static int read_extensions(int fd, const struct vt_image *image, struct vt_image_names *out)
{
	uint8_t head[VT_IMAGE_HEAD + 24] = {}, word[8];
	if (pread(fd, head, sizeof head, 0) < 0)
		return -errno;
	uint64_t at = big_endian(head + 4, 4) > 2 ? big_endian(head + 100, 4) : VERSION_2_HEAD;
	int rc = 0;
	for (unsigned i = 0; i < EXTENSIONS_MAX && rc == 0; i++) {
		ssize_t n = pread(fd, word, sizeof word, (off_t)at);
		if (n != sizeof word || big_endian(word, 4) == 0)
			return n < 0 ? -errno : 0;
		uint64_t type = big_endian(word, 4), len = big_endian(word + 4, 4);
		at += sizeof word;
		if (type == EXTENSION_FORMAT)
			rc =
			    read_text(fd, at, len, out->backing_format, sizeof out->backing_format);
		else if (type == EXTENSION_DATA_FILE && image->data_file)
			rc = read_text(fd, at, len, out->data_file, sizeof out->data_file);
		at += (len + 7) / 8 * 8;
	}
	return rc;
}

int vt_image_names(int fd, struct vt_image *image, struct vt_image_names *out)
{
	*out = (struct vt_image_names){.backing = ""};
	int rc = vt_image_read(fd, image, out->backing);
	if (rc <= 0)
		return rc;
	rc = read_extensions(fd, image, out);
	return rc < 0 ? rc : 1;
}

int vt_image_disk_bytes(const char *path, const char *format, uint64_t *bytes)
{
	char backing[VT_PATH_MAX];
	struct vt_image head = {.disk_bytes = 0};
	struct stat st;
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	int rc = 0;
	if (strcmp(format, "qcow2") == 0 && vt_image_read(fd, &head, backing) == 1)
		*bytes = head.disk_bytes;
	else if ((!format[0] || strcmp(format, "raw") == 0) && fstat(fd, &st) == 0)
		*bytes = (uint64_t)st.st_size;
	else
		rc = -EINVAL;
	close(fd);
	return rc;
}
