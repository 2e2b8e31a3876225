// SPDX-License-Identifier: GPL-2.0-or-later
/* A command's words, as the other host sends them. The first byte chooses the command. */
#include "tests/fuzz/fuzz.h"

#include "base/conf/unitconf.h"
#include "commands/command.h"

#define WORDS_MAX 100
#define COMMAND(id, ...) &(const struct vt_command){COMMAND_ROW(__VA_ARGS__)},
#define ELSEWHERE(...)
static const struct vt_command *const commands[] = {
#include "commands/table.h"
};

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct vt_program program = {.name = "vmtwin",
					   .commands = commands,
					   .count = sizeof commands / sizeof commands[0]};
	struct vt_call call;
	struct vt_fail fail = {};
	if (size == 0)
		return 0;
	char *argv[WORDS_MAX + 1] = {(char *)commands[data[0] % program.count]->name};
	char *text = strndup((const char *)data + 1, size - 1), *rest = text;
	int argc = 1;
	while (rest && argc < WORDS_MAX)
		argv[argc++] = strsep(&rest, "\n");
	int rc = vt_call_read(&call, &program, argc, argv, &fail);
	require((rc < 0) == (fail.text[0] != '\0'));
	require(!call.argument[call.arguments] && (!call.unit || vt_unit_name_ok(call.unit)));
	free(text);
	return 0;
}
