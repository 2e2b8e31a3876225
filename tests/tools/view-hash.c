// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Hashes a store as a backup does, and then all of it: view-hash RUN_DIR UNIT STORE look|store
 * Prints "SEGMENTS WRITTEN STRAYS": those with data, those that a backup would read, and those that
 * have changed although they do not count as written. With `store` the table is kept.
 */
#include <stdio.h>
#include <string.h>

#include "backup/segments/hashing.h"

static int hash(struct hashing *h, struct vt_fail *fail)
{
	if (hashing_open(h, fail) < 0)
		return fail->code;
	return hashing_run(h, fail);
}

int main(int argc, char **argv)
{
	static struct vt_unitconf unit;
	struct vt_fail fail = {};
	struct view v;
	if (argc != 5) {
		fprintf(stderr, "usage: view-hash RUN_DIR UNIT STORE look|store\n");
		return 2;
	}
	snprintf(unit.name, sizeof unit.name, "%s", argv[2]);
	snprintf(unit.store, sizeof unit.store, "%s", argv[3]);
	const struct view_options wish = {.unit = &unit,
					  .run_dir = argv[1],
					  .hashes = strcmp(argv[4], "store") == 0};
	struct hashing some = {.view = &v, .store = unit.store};
	struct hashing all = {.view = &v, .store = unit.store, .reads_all = true};
	if (view_open(&v, &wish, &fail) == 0) {
		if (hash(&some, &fail) == 0 && hash(&all, &fail) == 0 && wish.hashes &&
		    hashing_store(&some) < 0)
			vt_fail(&fail, -1, "the table cannot be written");
		hashing_close(&some);
		hashing_close(&all);
		view_close(&v, &fail);
	}
	if (fail.code) {
		puts(fail.text);
		return 1;
	}
	printf("%llu %llu %llu\n", (unsigned long long)all.done, (unsigned long long)some.done,
	       (unsigned long long)all.strays.count);
	return 0;
}
