// SPDX-License-Identifier: GPL-2.0-or-later
/* Parses the command line of vmtwin setup, and prints it again for the other host. */
#include <strings.h>

#include "base/text/shell.h"
#include "crm-config/site/setup/setup.h"

/* Name, kind of its value as in struct vt_command, how it is kept, and where. */
#define OPTIONS(ROW)                                               \
	ROW("cluster", "=TEXT", TEXT, cluster)                     \
	ROW("ring", "=TEXT", LIST, ring)                           \
	ROW("timing", "=fast,normal", TEXT, timing)                \
	ROW("quorum-device", "=TEXT", TEXT, device)                \
	ROW("ssh-user", "=TEXT", TEXT, ssh_user)                   \
	ROW("witness", "=TEXT", TEXT, witness)                     \
	ROW("bmc-alone", "", FLAG, bmc_alone)                      \
	ROW("bmc", "=TEXT", LIST, bmc)                             \
	ROW("bmc-user", "=TEXT", TEXT, bmc_user)                   \
	ROW("bmc-agent", "=TEXT", TEXT, bmc_agent)                 \
	ROW("bmc-option", "=TEXT", LIST, bmc_option)               \
	ROW("bmc-password-file", "=FILE", LIST, bmc_password_file) \
	ROW("password-file", "=FILE", TEXT, password_file)         \
	ROW("test-fencing", "", FLAG, test)                        \
	ROW("no-test-fencing", "", FLAG, no_test)                  \
	ROW("ups", "", FLAG, ups)                                  \
	ROW("yes", "", FLAG, yes)                                  \
	ROW("dry-run", "", FLAG, dry_run)
#define AS_WORD(name, value, kind, field) name value " "
#define AS_ROW(name, value, kind, field) {name, kind, offsetof(struct setup_cli_options, field)},

const char setup_options[] = OPTIONS(AS_WORD);

static const struct row {
	const char *name;
	enum { FLAG, TEXT, LIST } kind;
	size_t offset;
} rows[] = {OPTIONS(AS_ROW)};
#define ROWS (sizeof rows / sizeof rows[0])

static bool store(struct setup_cli_options *options, const struct row *row, const char *value)
{
	void *field = (char *)options + row->offset;
	struct setup_list *list = field;
	if (row->kind == FLAG)
		*(bool *)field = true;
	else if (!value[0] || strlen(value) >= SETUP_LINE_MAX)
		return false;
	else if (row->kind == TEXT)
		*(const char **)field = value;
	else if (list->count < SETUP_LIST_MAX)
		list->item[list->count++] = value;
	else
		return false;
	return true;
}

static bool is_name(const char *text)
{
	return !text || vt_host_name_ok(text, strlen(text));
}

static const char *mistake(const struct setup_cli_options *w, int hosts)
{
	if (hosts != 0 && hosts != CONFIG_HOSTS)
		return "name the two hosts, as in: vmtwin setup host1 host2";
	if (!!w->device + !!w->witness + w->bmc_alone > 1)
		return "give only one of --quorum-device, --witness and --bmc-alone";
	if (w->test && w->no_test)
		return "--test-fencing contradicts --no-test-fencing";
	if (w->timing && strcmp(w->timing, "fast") != 0 && strcmp(w->timing, "normal") != 0)
		return "--timing must be fast or normal";
	if (!is_name(w->cluster) || !is_name(w->ssh_user))
		return "--cluster and --ssh-user take letters, digits, '.', '-' and '_'";
	return NULL;
}

enum exit_code setup_read_options(struct setup_cli_options *options, const struct vt_call *call)
{
	for (const struct vt_given *given = call->option; given < call->option + call->options;
	     given++)
		for (const struct row *row = rows; row < rows + ROWS; row++)
			if (strcmp(row->name, given->name) == 0 &&
			    !store(options, row, given->value))
				return vt_error(EX_BAD_USAGE,
						"--%s is empty, too long, or given too often",
						row->name);
	const char *wrong = mistake(options, call->arguments);
	if (options->ups && call->options > 1 + options->yes + options->dry_run)
		wrong = "--ups goes with no other setting; run it afterwards";
	if (wrong)
		return vt_error(EX_BAD_USAGE, "%s", wrong);
	for (int i = 0; i < call->arguments; i++)
		options->host[i] = call->argument[i];
	return EX_DONE;
}

static void print_option(const char *name, const char *value)
{
	printf(" --%s ", name);
	vt_shell_word(stdout, value);
}

void setup_print_command(const struct setup *s)
{
	printf("\n    vmtwin setup %s %s", s->host[0], s->host[1]);
	for (const struct row *row = rows; row < rows + ROWS; row++) {
		const void *field = (const char *)&s->options + row->offset;
		const struct setup_list *list = field;
		if (row->kind == FLAG && *(const bool *)field)
			printf(" --%s", row->name);
		if (row->kind == TEXT && *(const char *const *)field)
			print_option(row->name, *(const char *const *)field);
		for (unsigned i = 0; row->kind == LIST && i < list->count; i++)
			print_option(row->name, list->item[i]);
	}
	puts("\n");
}

const char *setup_for_host(const struct setup_list *list, const char *host)
{
	size_t len = strlen(host);
	for (unsigned i = list->count; i-- > 0;)
		if (strncasecmp(list->item[i], host, len) == 0 && list->item[i][len] == '=')
			return list->item[i] + len + 1;
	return NULL;
}
