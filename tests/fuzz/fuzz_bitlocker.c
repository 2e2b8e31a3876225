// SPDX-License-Identifier: GPL-2.0-or-later
/* Any bytes as the beginning of a guest's disk. Each read costs a call of qemu-img. */
#include "tests/fuzz/fuzz.h"

#include "commands/birth/bitlocker.h"

#define READS_MAX 73 /* two GPTs with a head, a table and 32 volumes each, and an MBR with 4 */

struct disk {
	const uint8_t *bytes;
	size_t size;
	unsigned reads;
};

static bool read_at(void *ctx, uint64_t offset, void *bytes, size_t len)
{
	struct disk *d = ctx;
	require(++d->reads <= READS_MAX && offset <= INT64_MAX - len);
	memset(bytes, 0, len);
	if (offset < d->size)
		memcpy(bytes, d->bytes + offset, len < d->size - offset ? len : d->size - offset);
	return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	if (bitlocker_is_on(read_at, &(struct disk){data, size, .reads = 0}))
		require(memmem(data, size, "-FVE-FS-", 8) != NULL);
	return 0;
}
