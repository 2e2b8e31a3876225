// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * store-whole STORE: exits with 0 if the store's metadata says that its data is crash-consistent
 * (S2), and with 1 if a resync is overwriting it or the metadata cannot be read.
 */
#include <stdio.h>

#include "vm/unit/record.h"

int main(int argc, char **argv)
{
	struct core_durable durable;
	time_t when;
	if (argc != 2) {
		fputs("usage: store-whole STORE\n", stderr);
		return 2;
	}
	if (record_read_as_worker(argv[1], &durable, &when) != 0)
		return 1;
	return durable.standing == CORE_SYNCING;
}
