// SPDX-License-Identifier: GPL-2.0-or-later
/* Any bytes as the other host's settings, as one of these files, and as the UUID of a BMC. */
#include "tests/fuzz/fuzz.h"

#include "commands/settings/files.c" // NOLINT(bugprone-suspicious-include): its decoder is static
#include "crm-config/site/setup/rules.h"

static void take_as_offer(const char *text)
{
	VERSIONS_AUTO struct versions theirs = decode(text);
	g_autofree char *written = encode(&theirs);
	VERSIONS_AUTO struct versions again = decode(written);
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++) {
		require(shown_state(&again.of[f]) == shown_state(&theirs.of[f]));
		require(theirs.of[f].broken || g_strcmp0(again.of[f].text, theirs.of[f].text) == 0);
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = text_of(data, size);
	take_as_offer(text);
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++)
		if (is_valid(f, text))
			require(compare(f, text, "#") != SETTINGS_SAME_TEXT || text[0] == '#');
	require(setup_judge_uuid(text, text, text) == SETUP_UNPROVEN);
	free(text);
	return 0;
}
