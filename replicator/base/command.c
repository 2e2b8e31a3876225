// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/command.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <getopt.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/key.h"
#include "base/conf/unit_names.h"
#include "base/text/nearest.h"
#include "base/unit_paths.h"
#include "base/version.h"

#define OPTIONS_MAX 24 /* of one command */
#define COMMANDS_MAX 128
#define FIRST_LONG 256 /* beyond all letters */

static const struct vt_program *running; /* the program that this process runs */
static const struct vt_command *current;

enum exit_code vt_command_error(const struct vt_command *cmd, enum exit_code code, const char *fmt,
				...)
{
	va_list ap;
	char *text = NULL;
	va_start(ap, fmt);
	if (vasprintf(&text, fmt, ap) < 0)
		text = NULL;
	va_end(ap);
	if (text)
		vt_replace_control_chars(text);
	if (!cmd)
		cmd = current;
	fprintf(stderr, "%s%s%s: %s\n", running->name, cmd->summary ? " " : "",
		cmd->summary ? cmd->name : "", text ? text : "out of memory");
	free(text);
	return code;
}

/* ---- what a row says ------------------------------------------------------------------------- */

/* A command's options, as getopt_long wants them. The first is --help. */
struct options {
	char text[512], shorts[2 * OPTIONS_MAX + 2];
	int count;
	const char *name[OPTIONS_MAX], *kind[OPTIONS_MAX];
	struct option longs[OPTIONS_MAX + 1];
};

static void options_of(const struct vt_command *cmd, struct options *o)
{
	*o = (struct options){.shorts = ":"};
	int len = snprintf(o->text, sizeof o->text, "help|h %s", cmd->options);
	assert(len < (int)sizeof o->text);
	char *shorts = o->shorts + 1;
	for (char *rest = o->text; rest && *rest; o->count++) {
		assert(o->count < OPTIONS_MAX);
		char *kind = strsep(&rest, " "), *letter = strsep(&kind, "=");
		const char *name = strsep(&letter, "|");
		o->name[o->count] = name;
		o->kind[o->count] = kind;
		o->longs[o->count] = (struct option){name, kind != NULL, NULL,
						     letter ? *letter : FIRST_LONG + o->count};
		if (letter)
			*shorts++ = *letter;
		if (letter && kind)
			*shorts++ = ':';
	}
}

/* Returns the index of the option for which getopt_long() returns this value, or -1. */
static int option_index(const struct options *o, int value)
{
	for (int i = 0; i < o->count; i++)
		if (o->longs[i].val == value)
			return i;
	return -1;
}

struct argument {
	char kind[64]; /* "": the command takes none at that place */
	bool needed;
};

static struct argument argument_at(const struct vt_command *cmd, int place)
{
	struct argument a = {.needed = false};
	const char *word = cmd->arguments;
	for (const char *blank; place > 0 && (blank = strchr(word, ' ')); place--)
		word = blank + 1;
	if (place > 0 && !strstr(word, "..."))
		return a;
	a.needed = place == 0 && word[0] && word[0] != '[';
	word += word[0] == '[';
	snprintf(a.kind, sizeof a.kind, "%.*s", (int)strcspn(word, " .]"), word);
	return a;
}

static const struct vt_command *find_command(const struct vt_program *program, const char *word)
{
	for (size_t i = 0; i < program->count; i++)
		if (strcmp(word, program->commands[i]->name) == 0)
			return program->commands[i];
	return NULL;
}

/* ---- reading a call -------------------------------------------------------------------------- */

/*
 * Explains an invalid option in fail. c is what getopt_long() has returned for the word, and see is
 * the command that prints the help.
 */
static void refuse_option(const struct options *o, int c, const char *word, const char *see,
			  struct vt_fail *fail)
{
	char name[64];
	snprintf(name, sizeof name, "%.*s", (int)strcspn(word, "="), word);
	const char *near =
	    strncmp(name, "--", 2) == 0 ? vt_nearest(name + 2, o->name, (size_t)o->count) : NULL;
	if (c == ':')
		vt_fail(fail, -EINVAL, "option '%s' needs a value; see %s", word, see);
	else if (option_index(o, optopt) >= 0)
		vt_fail(fail, -EINVAL, "option '%s' takes no value", name);
	else if (optopt)
		vt_fail(fail, -EINVAL, "unknown option '-%c'; see %s", optopt, see);
	else if (near)
		vt_fail(fail, -EINVAL, "unknown option '%s': did you mean '--%s'?", name, near);
	else
		vt_fail(fail, -EINVAL, "unknown option '%s'; see %s", name, see);
}

/* Options after an invalid one are read too, because they may select how to report the error. */
static void read_options(struct vt_call *call, int argc, char **argv, const char *see,
			 struct vt_fail *fail)
{
	struct options o;
	options_of(call->cmd, &o);
	optind = opterr = 0;
	for (int c; !call->help && (c = getopt_long(argc, argv, o.shorts, o.longs, NULL)) != -1;) {
		int i = option_index(&o, c);
		if (i >= 0 && call->options < VT_GIVEN_MAX) {
			struct vt_given *given = &call->option[call->options++];
			snprintf(given->name, sizeof given->name, "%s", o.name[i]);
			given->value = o.kind[i] ? optarg : "";
			call->help = i == 0 && !call->wrong;
		} else if (!call->wrong) {
			call->wrong = true;
			if (i < 0)
				refuse_option(&o, c, argv[optind - 1], see, fail);
			else
				vt_fail(fail, -EINVAL, "too many options");
		}
	}
	call->argument = (const char *const *)argv + optind;
	call->arguments = argc - optind;
}

/* Returns the argument's kind as a word for messages: "unit" for "NEW_UNIT". */
static const char *in_a_sentence(struct argument *a)
{
	for (char *c = a->kind; *c && strcmp(a->kind, "VM") != 0; c++)
		*c = (char)tolower(*c);
	const char *last = strrchr(a->kind, '_');
	return last ? last + 1 : a->kind;
}

/* Replaces a VM's name with its unit's name, unless a unit has that name itself. */
static void name_units(const struct vt_call *call, char **argument)
{
	const char *dir = strstr(call->cmd->options, "unit-dir=")
			      ? vt_value(call, "unit-dir", VT_UNIT_DIR)
			      : VT_UNIT_DIR;
	for (int i = 0; i < call->arguments; i++) {
		struct argument a = argument_at(call->cmd, i);
		if ((strcmp(a.kind, "UNIT") != 0 && strcmp(a.kind, "ANY_UNIT") != 0) ||
		    (vt_unit_name_ok(argument[i]) &&
		     access(VT_UNIT_FILE(dir, argument[i]), F_OK) == 0))
			continue;
		struct vt_unit_name unit = vt_unit_of_vm(dir, argument[i]);
		if (!unit.text[0])
			continue;
		char *copy = strdup(unit.text); /* never freed, like argv */
		if (copy)
			argument[i] = copy;
	}
}

static int read_arguments(struct vt_call *call, const char *see, struct vt_fail *fail)
{
	const struct vt_command *cmd = call->cmd;
	int taken = 0;
	while (taken < call->arguments && argument_at(cmd, taken).kind[0])
		taken++;
	struct argument first = argument_at(cmd, 0), next = argument_at(cmd, taken);
	const char *extra = call->argument[taken];
	if ((next.needed || extra) && cmd->miscount)
		return vt_fail(fail, -EINVAL, "%s", cmd->miscount);
	if (next.needed)
		return vt_fail(fail, -EINVAL, "which %s? See `%s`", in_a_sentence(&next), see);
	if (extra && taken == 1)
		return vt_fail(fail, -EINVAL, "one %s at a time: '%s' is too many; see `%s`",
			       in_a_sentence(&first), extra, see);
	if (extra)
		return vt_fail(fail, -EINVAL, "the argument '%s' is too many; see `%s`", extra,
			       see);
	for (int i = 0; i < taken; i++) {
		struct argument a = argument_at(cmd, i);
		if (strcmp(a.kind, "UNIT") != 0 || (!a.needed && !call->argument[i][0]))
			continue;
		if (!vt_unit_name_ok(call->argument[i])) /* it becomes part of paths */
			return vt_fail(fail, -EINVAL,
				       "'%s' is not a unit's name, nor that of a protected VM; "
				       "`vmtwin status` lists the units",
				       call->argument[i]);
		call->unit = call->argument[i];
	}
	return 0;
}

static bool is_among(const char *word, const char *words)
{
	while (*words) {
		size_t length = strcspn(words, " ");
		if (length == strlen(word) && strncasecmp(word, words, length) == 0)
			return true;
		words += length + (words[length] == ' ');
	}
	return false;
}

/* The second nearest command is not offered for a dangerous one, because it was not meant. */
static const char *suggestion_for(const struct vt_program *program, const char *word)
{
	const char *names[COMMANDS_MAX] = {};
	size_t count = 0;
	for (const struct vt_synonym *s = program->synonyms; s && s->words; s++)
		if (is_among(word, s->words))
			return s->meant;
	assert(program->count <= COMMANDS_MAX);
	for (size_t i = 0; i < program->count; i++)
		if (program->commands[i]->summary)
			names[count++] = program->commands[i]->name;
	const char *near = vt_nearest(word, names, count);
	const struct vt_command *cmd = near ? find_command(program, near) : NULL;
	return cmd && !cmd->dangerous ? near : NULL;
}

static int unknown_command(const struct vt_program *program, const char *word, struct vt_fail *fail)
{
	const char *near = suggestion_for(program, word);
	if (near)
		return vt_fail(fail, -EINVAL, "unknown command '%s': did you mean '%s'?", word,
			       near);
	return vt_fail(fail, -EINVAL, "unknown command '%s'; see %s --help", word, program->name);
}

int vt_call_read(struct vt_call *call, const struct vt_program *program, int argc, char **argv,
		 struct vt_fail *fail)
{
	char see[128];
	*call = (struct vt_call){};
	if (argc < 1)
		return vt_fail(fail, -EINVAL, "no command was given; see %s --help", program->name);
	call->cmd = find_command(program, argv[0]);
	if (!call->cmd)
		return unknown_command(program, argv[0], fail);
	if (call->cmd->program)
		return 0;
	snprintf(see, sizeof see, "%s %s --help", program->name, call->cmd->name);
	int dashes = 1;
	while (dashes < argc && strcmp(argv[dashes], "--") != 0)
		dashes++;
	call->after_dashes = dashes < argc ? argc - dashes - 1 : 0;
	read_options(call, argc, argv, see, fail);
	if (program == running && !call->wrong) /* the other host has named the unit already */
		name_units(call, argv + argc - call->arguments);
	if (!call->wrong && !call->help)
		call->wrong = read_arguments(call, see, fail) < 0;
	return call->wrong ? -EINVAL : 0;
}

const char *vt_value(const struct vt_call *call, const char *option, const char *preset)
{
	assert(strstr(call->cmd->options, option));
	for (int i = call->options - 1; i >= 0; i--)
		if (strcmp(call->option[i].name, option) == 0)
			return call->option[i].value;
	return preset;
}

bool vt_given(const struct vt_call *call, const char *option)
{
	return vt_value(call, option, NULL) != NULL;
}

/* ---- running it ------------------------------------------------------------------------------ */

static enum exit_code print_help(bool all)
{
	printf("Usage: %s COMMAND ...\n\n%s", running->name, running->purpose);
	const char *group = "";
	bool has_more = false;
	for (size_t i = 0; i < running->count; i++) {
		const struct vt_command *cmd = running->commands[i];
		const char *heading = cmd->group ? cmd->group : "Commands";
		has_more |= cmd->rare && !all;
		if (!cmd->summary || (cmd->rare && !all))
			continue;
		if (strcmp(group, heading) != 0)
			printf("\n%s:\n", heading);
		group = heading;
		printf("  %-13s %s\n", cmd->name, cmd->summary);
	}
	putchar('\n');
	if (has_more)
		printf("  %s help --all       also the rarer commands, and the single steps\n",
		       running->name);
	printf("  %s COMMAND --help   options and exit codes of a command\n"
	       "  %s --version        version of this program\n",
	       running->name, running->name);
	return EX_DONE;
}

/*
 * Executes the program that implements the command, under this program's name. It is searched for
 * beside this program, and then among the helpers.
 */
static enum exit_code pass_on(const struct vt_command *cmd, char **argv)
{
	char self[PATH_MAX] = "", path[PATH_MAX + 32];
	const char *slash = NULL;
	if (readlink("/proc/self/exe", self, sizeof self - 1) > 0)
		slash = strrchr(self, '/');
	snprintf(path, sizeof path, "%.*s/%s", slash ? (int)(slash - self) : 0, self, cmd->program);
	if (access(path, X_OK) != 0)
		snprintf(path, sizeof path, VT_LIBEXEC_DIR "/%s", cmd->program);
	argv[0] = (char *)running->name;
	execv(path, argv);
	return vt_command_error(cmd, EX_FAILED, "cannot run %s: %s", path, strerror(errno));
}

enum exit_code vt_command_run(int argc, char **argv)
{
	struct vt_call call;
	struct vt_fail fail = {};
	vt_call_read(&call, running, argc - 1, argv + 1, &fail);
	const struct vt_command *cmd = current = call.cmd;
	if (!cmd) {
		fprintf(stderr, "%s: %s\n", running->name, fail.text);
		return running->bad_usage;
	}
	if (cmd->program)
		return pass_on(cmd, argv);
	if (call.help) {
		fputs(cmd->help, stdout);
		return EX_DONE;
	}
	if (call.wrong)
		vt_command_error(cmd, EX_BAD_USAGE, "%s", fail.text);
	if (call.wrong && !cmd->runs_if_wrong)
		return running->bad_usage;
	if (cmd->root && geteuid() != 0)
		return vt_command_error(cmd, EX_FAILED, "run this as root; nothing was changed");
	return cmd->function(&call);
}

/* ---- completion ------------------------------------------------------------------------------ */

/* Returns the kind of the option's value, or NULL if the word is no option that takes one. */
static const char *value_kind(const struct options *o, const char *word)
{
	for (int i = 0; word[0] == '-' && word[1] && i < o->count; i++)
		if (word[1] == '-' ? strcmp(word + 2, o->name[i]) == 0
				   : word[1] == o->longs[i].val && !word[2])
			return o->kind[i];
	return NULL;
}

static void print_kind(const char *kind)
{
	const struct vt_key *key;
	if (strcmp(kind, "SETTING") == 0) {
		for (size_t i = 0; (key = vt_unit_key_at(i)); i++)
			if (key->effect != VT_KEY_FIXED && !strchr(key->name, '.'))
				printf("%s=\n", key->name);
	} else if (strcmp(kind, "MODE") == 0) {
		for (enum vt_mode mode = VT_SYNC; mode < VT_MODES; mode++)
			puts(vt_mode_name(mode));
	} else {
		puts(kind);
	}
}

/* `PROGRAM --complete WORD...` prints what the last word may become, or its kind. */
static enum exit_code complete(int argc, char **argv)
{
	for (size_t i = 0; argc == 3 && i < running->count; i++)
		if (running->commands[i]->summary)
			puts(running->commands[i]->name);
	const struct vt_command *cmd = argc > 3 ? find_command(running, argv[2]) : NULL;
	if (!cmd)
		return EX_DONE;
	if (cmd->program)
		return pass_on(cmd, argv);
	struct options o;
	options_of(cmd, &o);
	const char *value = NULL;
	int place = 0;
	for (int i = 3; i < argc - 1; i++) {
		place += !value && argv[i][0] != '-';
		value = value ? NULL : value_kind(&o, argv[i]);
	}
	struct argument next = argument_at(cmd, place);
	if (value || argv[argc - 1][0] != '-')
		print_kind(value ? value : next.kind);
	else
		for (int i = 0; i < o.count; i++)
			printf("--%s\n", o.name[i]);
	return EX_DONE;
}

enum exit_code vt_program_run(const struct vt_program *program, int argc, char **argv)
{
	static char help[] = "--help";
	running = program;
	if (argc == 3 && strcmp(argv[1], "help") == 0 && argv[2][0] != '-' &&
	    strcmp(argv[2], "help") != 0) {
		argv[1] = argv[2];
		argv[2] = help;
	}
	const char *word = argc > 1 ? argv[1] : "";
	if (strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0 || strcmp(word, "help") == 0)
		return print_help(argc > 2 && strcmp(argv[2], "--all") == 0);
	if (strcmp(word, "--version") == 0) {
		printf("%s %s\n", program->name, VT_VERSION);
		return EX_DONE;
	}
	if (strcmp(word, "--complete") == 0)
		return complete(argc, argv);
	return vt_command_run(argc, argv);
}
