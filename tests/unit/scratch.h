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

/* Runs the script in the new directory. There $c creates an image of qcow2. */
static inline void scratch_make(const char *script)
{
	char all[2048];
	snprintf(all, sizeof all, "set -e; cd @; c='qemu-img create -q -f qcow2'; %s", script);
	assert_non_null(mkdtemp(top));
	assert_int_equal(system(expand(all)), 0); /* NOLINT(cert-env33-c) */
}

static inline int scratch_remove(void **state)
{
	(void)state;
	return system(expand("rm -r @")); /* NOLINT(cert-env33-c) */
}

#endif
