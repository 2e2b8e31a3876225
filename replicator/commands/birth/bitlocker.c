// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/birth/bitlocker.h"

#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "commands/job/copy_disk.h"

#define SECTOR 512
#define LARGE_SECTOR 4096
#define SIGNATURE "-FVE-FS-" /* of a volume, where NTFS has its name */
#define SIGNATURE_AT 3
#define MBR_TABLE_AT 446
#define MBR_ENTRY 16
#define MBR_ENTRIES 4
#define MBR_START_AT 8
#define GPT_SIGNATURE "EFI PART"
#define GPT_TABLE_AT 72
#define GPT_ENTRY 128
#define GPT_ENTRIES 32 /* of 128; Windows is never behind these */
#define GPT_START_AT 32
#define SECTORS_MAX (UINT64_C(1) << 48)

struct disk {
	bitlocker_read read_at;
	void *ctx;
};

static uint64_t little_endian(const uint8_t *bytes, unsigned len)
{
	uint64_t value = 0;
	while (len-- > 0)
		value = value << 8 | bytes[len];
	return value;
}

static bool is_volume(struct disk d, uint64_t start, unsigned sector)
{
	uint8_t head[SECTOR];
	return start > 0 && start < SECTORS_MAX &&
	       d.read_at(d.ctx, start * sector, head, sizeof head) &&
	       memcmp(head + SIGNATURE_AT, SIGNATURE, strlen(SIGNATURE)) == 0;
}

static bool is_in_gpt(struct disk d, unsigned sector)
{
	uint8_t head[SECTOR], table[GPT_ENTRIES * GPT_ENTRY];
	if (!d.read_at(d.ctx, sector, head, sizeof head) ||
	    memcmp(head, GPT_SIGNATURE, strlen(GPT_SIGNATURE)) != 0)
		return false;
	uint64_t table_at = little_endian(head + GPT_TABLE_AT, 8);
	if (table_at >= SECTORS_MAX || !d.read_at(d.ctx, table_at * sector, table, sizeof table))
		return false;
	for (size_t at = GPT_START_AT; at < sizeof table; at += GPT_ENTRY)
		if (is_volume(d, little_endian(table + at, 8), sector))
			return true;
	return false;
}

static bool is_in_mbr(struct disk d)
{
	uint8_t mbr[SECTOR];
	if (!d.read_at(d.ctx, 0, mbr, sizeof mbr) || little_endian(mbr + SECTOR - 2, 2) != 0xaa55)
		return false;
	for (size_t i = 0; i < MBR_ENTRIES; i++)
		if (is_volume(d,
			      little_endian(mbr + MBR_TABLE_AT + i * MBR_ENTRY + MBR_START_AT, 4),
			      SECTOR))
			return true;
	return false;
}

bool bitlocker_is_on(bitlocker_read read_at, void *ctx)
{
	const struct disk d = {read_at, ctx};
	return is_in_gpt(d, SECTOR) || is_in_gpt(d, LARGE_SECTOR) || is_in_mbr(d);
}

/* ---- in an image ----------------------------------------------------------------------------- */

struct image {
	const char *path, *format, *scratch;
};

static bool read_image(void *ctx, uint64_t offset, void *bytes, size_t len)
{
	const struct image *image = ctx;
	g_auto(GStrv) parts = g_strsplit(image->path, ",", -1);
	g_autofree char *path = g_strjoinv(",,", parts);
	const char *slice =
	    VT_WORD("driver=raw,offset=%" PRIu64 ",size=%zu,file.driver=%s,file.file.filename=%s",
		    offset, len, image->format, path);
	if (vt_run_to(ARGV(QEMU_IMG, "convert", "--image-opts", slice, image->scratch), JOB_CALL_MS,
		      VT_DROP, VT_DROP) != 0)
		return false;
	int fd = open(image->scratch, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return false;
	bool whole = read(fd, bytes, len) == (ssize_t)len;
	close(fd);
	return whole;
}

bool bitlocker_is_in_image(const char *image, const char *format, const char *scratch)
{
	return bitlocker_is_on(read_image, &(struct image){image, format, scratch});
}
