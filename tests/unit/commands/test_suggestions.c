// SPDX-License-Identifier: GPL-2.0-or-later
/* What vmtwin suggests for a word that is no command. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>

#include "commands/command.h"
#include "commands/synonyms.h"

#define COMMAND(id, ...) &(const struct vt_command){COMMAND_ROW(__VA_ARGS__)},
#define ELSEWHERE(word, heading, other, text) \
	&(const struct vt_command){COMMAND_ROW(word, heading, "", "", text)},
static const struct vt_command *const commands[] = {
#include "commands/table.h"
};
static const struct vt_program vmtwin = {.name = "vmtwin",
					 .commands = commands,
					 .count = G_N_ELEMENTS(commands),
					 .synonyms = command_synonyms};

static const struct vt_command *named(const char *word)
{
	for (size_t i = 0; i < vmtwin.count; i++)
		if (strcmp(commands[i]->name, word) == 0)
			return commands[i];
	return NULL;
}

/* Returns "" if nothing is suggested. The text lasts until the next call. */
static const char *suggested(const char *word)
{
	static struct vt_fail fail;
	struct vt_call call;
	assert_int_equal(vt_call_read(&call, &vmtwin, 1, (char *[]){(char *)word, NULL}, &fail),
			 -EINVAL);
	char *begin = strstr(fail.text, "did you mean '");
	if (!begin)
		return "";
	begin += strlen("did you mean '");
	*strchrnul(begin, '\'') = '\0';
	return begin;
}

/* The suggestion is a harmless command that people may type, with options that it has. */
static void check_harmless(const char *word)
{
	if (named(word))
		return;
	g_auto(GStrv) words = g_strsplit(suggested(word), " ", -1);
	if (!words[0] || strcmp(words[0], "--version") == 0)
		return;
	const struct vt_command *cmd = named(words[0]);
	if (!cmd || !cmd->summary || cmd->dangerous ||
	    (words[1] && !strstr(cmd->options, words[1] + strlen("--"))))
		fail_msg("'%s' leads to '%s'", word, words[0]);
}

static void check_typos_of(const char *name)
{
	char word[64];
	for (int at = 0; at <= (int)strlen(name); at++) {
		const char *rest = name + at, *after = rest[0] ? rest + 1 : rest;
		snprintf(word, sizeof word, "%.*s", at, name);
		check_harmless(word);
		snprintf(word, sizeof word, "%.*s%s", at, name, after);
		check_harmless(word);
		for (int letter = 'a'; letter <= 'z'; letter++) {
			snprintf(word, sizeof word, "%.*s%c%s", at, name, letter, rest);
			check_harmless(word);
			snprintf(word, sizeof word, "%.*s%c%s", at, name, letter, after);
			check_harmless(word);
		}
	}
}

static void no_typo_leads_to_a_dangerous_command(void **)
{
	for (size_t i = 0; i < vmtwin.count; i++)
		check_typos_of(commands[i]->name);
	assert_string_equal(suggested("statsu"), "status");
	assert_string_equal(suggested("lots"), ""); /* log is nearly as near, but was not meant */
}

static void what_gives_something_up_is_dangerous(void **)
{
	static const char *const names[] = {"delete",	    "unprotect",     "revert",
					    "restore",	    "shutdown",	     "lost",
					    "release",	    "destroy",	     "force-start",
					    "discard-fork", "force-primary", "remove-disk"};
	for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
		const struct vt_command *cmd = named(names[i]);
		assert_true(cmd && cmd->dangerous);
	}
}

static void words_of_other_programs_lead_to_ours(void **)
{
	for (const struct vt_synonym *s = command_synonyms; s->words; s++) {
		g_auto(GStrv) words = g_strsplit(s->words, " ", -1);
		for (char **word = words; *word; word++) {
			assert_null(named(*word));
			assert_string_equal(suggested(*word), s->meant ? s->meant : "");
			check_harmless(*word);
		}
	}
	assert_string_equal(suggested("list"), "status");
	assert_string_equal(suggested("LIST"), "status");
	assert_string_equal(suggested("migrate"), "move");
	assert_string_equal(suggested("remove"), "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(no_typo_leads_to_a_dangerous_command),
	    cmocka_unit_test(what_gives_something_up_is_dangerous),
	    cmocka_unit_test(words_of_other_programs_lead_to_ours),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
