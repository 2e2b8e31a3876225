// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/branch.h"

#include <string.h>
#include <unistd.h>

#include "base/unit_paths.h"
#include "vm/files/file.h"

/*
 * Accepts only a suffix such as ".fork-20260131-030000", optionally followed by a number such as
 * "-7", and optionally by ".deleting".
 */
static bool suffix_ok(const char *s)
{
	static const char shape[] = ".fork-dddddddd-dddddd";
	size_t i;
	for (i = 0; shape[i]; i++)
		if (shape[i] == 'd' ? s[i] < '0' || s[i] > '9' : s[i] != shape[i])
			return false;
	s += i;
	if (s[0] == '-') {
		size_t n = strspn(s + 1, "0123456789");
		if (n == 0 || n > 3)
			return false;
		s += 1 + n;
	}
	return s[0] == '\0' || strcmp(s, BRANCH_DELETING) == 0;
}

bool unit_is_kept_branch(const char *store, const char *unit_dir, const char *name)
{
	const char *base = vm_file_name(store);
	size_t len = strlen(base);
	if (strncmp(name, base, len) != 0 || !suffix_ok(name + len))
		return false;
	return access(VT_UNIT_FILE(unit_dir, name), F_OK) != 0;
}
