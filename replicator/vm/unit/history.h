/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What one host has of a unit's data, and the metadata of that copy, for the other host. */
#ifndef VMTWIN_VM_UNIT_HISTORY_H
#define VMTWIN_VM_UNIT_HISTORY_H

#include "protocol/core/types.h"

struct unit_history {
	enum unit_files {
		UNIT_HAS_NO_FILES,
		UNIT_FILES_IN_STORE,
		UNIT_FILES_OUTSIDE, /* in the VM's directory, as after `vmtwin release` */
	} files;
	struct core_durable durable; /* all zeros if there is none, or it is unreadable */
};

/* Reads this host's. A worker may run, and the unit's file may be gone. */
struct unit_history unit_history_read(const char *directory, const char *store);
/* Returns it as a line of text, which the caller frees with g_free(). */
char *unit_history_encode(const struct unit_history *history);
/* Returns false if the text is not from unit_history_encode(). */
bool unit_history_decode(struct unit_history *history, const char *text);

#endif
