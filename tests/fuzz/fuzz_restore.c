// SPDX-License-Identifier: GPL-2.0-or-later
/* What a restore changes in a backup's XML, and in the name of an image's base: any bytes as these.
 */
#include "tests/fuzz/fuzz.h"

#include "commands/backups/restore/rewrite.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct restore_change change = {"/a", "/b/c&d", "copy",
						     "11111111-2222-4333-8444-555555555555",
						     "/n/v"};
	char *text = text_of(data, size), base[VT_PATH_MAX];
	free(restore_rewrite(&change, text));
	if (restore_base_name(&change, text + strlen(text) / 2, text, base))
		require(base[0] != '/' && strlen(base) <= strlen(text));
	free(text);
	return 0;
}
