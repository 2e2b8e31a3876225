/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A temporary directory with disk images. In a test's texts, "@" stands for its path. */
#ifndef VMTWIN_TESTS_UNIT_SCRATCH_H
#define VMTWIN_TESTS_UNIT_SCRATCH_H

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>

static char top[] = "/tmp/vmtwin-images-XXXXXX";

/* Valid until the next call. */
static inline const char *expand(const char *text)
{
	static char out[4096];
	size_t n = 0;
	for (out[0] = '\0'; *text; text++) {
		if (*text == '@')
			n += (size_t)sprintf(out + n, "%s", top);
		else
			n += (size_t)sprintf(out + n, "%c", *text);
	}
	return out;
}

/* Returns true if the script succeeds in the directory. There $c creates an image of qcow2. */
static inline bool scratch_holds(const char *script)
{
	char all[2048];
	snprintf(all, sizeof all, "set -e; cd @; c='qemu-img create -q -f qcow2'; %s", script);
	return system(expand(all)) == 0; /* NOLINT(cert-env33-c) */
}

/* Makes the directory, and fills it with the script. */
static inline void scratch_make(const char *script)
{
	assert_non_null(mkdtemp(top));
	assert_true(scratch_holds(script));
}

static inline int scratch_remove(void **)
{
	return system(expand("rm -r @")); /* NOLINT(cert-env33-c) */
}

#endif
