// SPDX-License-Identifier: GPL-2.0-or-later
/* The command line: read, and written again for the other host. */
#include <strings.h>

#include "base/text/shell.h"
#include "crm-config/setup/setup.h"

#define FIRST_OPTION 256 /* beyond getopt's characters */
#define AT(field) offsetof(struct setup_wish, field)

static const struct row {
	const char *name;
	enum { FLAG, TEXT, LIST } kind;
	size_t offset;
} rows[] = {
    {"cluster", TEXT, AT(cluster)},
    {"ring", LIST, AT(ring)},
    {"timing", TEXT, AT(timing)},
    {"quorum-device", TEXT, AT(device)},
    {"ssh-user", TEXT, AT(ssh_user)},
    {"witness", TEXT, AT(witness)},
    {"bmc-alone", FLAG, AT(bmc_alone)},
    {"bmc", LIST, AT(bmc)},
    {"bmc-user", TEXT, AT(bmc_user)},
    {"bmc-agent", TEXT, AT(bmc_agent)},
    {"bmc-option", LIST, AT(bmc_option)},
    {"bmc-password-file", LIST, AT(bmc_password_file)},
    {"password-file", TEXT, AT(password_file)},
    {"test-fencing", FLAG, AT(test)},
    {"no-test-fencing", FLAG, AT(no_test)},
    {"yes", FLAG, AT(yes)},
    {"dry-run", FLAG, AT(dry_run)},
};
#define ROWS (sizeof rows / sizeof rows[0])

static bool store(struct setup_wish *wish, const struct row *row, const char *value)
{
	void *field = (char *)wish + row->offset;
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

static const char *mistake(const struct setup_wish *w, int hosts)
{
	if (hosts != 0 && hosts != CF_HOSTS)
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

int setup_read_wish(struct setup_wish *wish, const struct vt_command *cmd, int argc, char **argv)
{
	struct option longs[ROWS + 2] = {[ROWS] = {"help", no_argument, NULL, 'h'}};
	int c;
	for (size_t i = 0; i < ROWS; i++)
		longs[i] = (struct option){rows[i].name, rows[i].kind != FLAG, NULL,
					   FIRST_OPTION + (int)i};
	while ((c = vt_option(cmd, argc, argv, ":h", longs)) >= FIRST_OPTION)
		if (!store(wish, &rows[c - FIRST_OPTION], optarg))
			return vt_command_error(cmd, VT_OPTION_BAD,
						"--%s is empty, too long, or given too often",
						rows[c - FIRST_OPTION].name);
	if (c != VT_OPTION_END)
		return c;
	const char *wrong = mistake(wish, argc - optind);
	if (wrong)
		return vt_command_error(cmd, VT_OPTION_BAD, "%s", wrong);
	for (int i = 0; optind + i < argc; i++)
		wish->host[i] = argv[optind + i];
	return VT_OPTION_END;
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
		const void *field = (const char *)&s->wish + row->offset;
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
