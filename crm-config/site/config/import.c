// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin-config import: reads a SafeKit module's files, and writes the unit's. */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "crm-config/site/config/cmd.h"
#include "crm-config/plan/safekit/map.h"

struct job {
	const char *module_path, *cluster_path, *output; /* the last two may be NULL */
	struct safekit_options want;
	struct safekit_doc module, cluster;
	char text[SAFEKIT_BYTES_MAX + 1];
	struct safekit_result result;
};

/* clang-format off */
static const char help[] =
    "Usage: vmtwin-config import USERCONFIG.XML [CLUSTER.XML] [--hosts A,B]\n"
    "                            [--unit NAME] [--port N] [--output FILE]\n\n"
    "Creates a unit's file (vmtwin-unit(5)) from a SafeKit mirror module, and prints\n"
    "it on standard output. The report on standard error has a line for each element\n"
    "and attribute: taken over, changed and why, or not taken over and what to do.\n"
    "The module's files are not changed.\n\n"
    "  CLUSTER.XML    SafeKit's nodes and networks: gives hosts and rings\n"
    "  --hosts A,B    the two hosts' cluster node names; needed with a CLUSTER.XML of\n"
    "                 more than two nodes, and without one\n"
    "  --unit NAME    the unit's name; default: VM_NAME in small letters\n"
    "  --port N       TCP port of the unit's data link, one of its own for each unit;\n"
    "                 default: 7790\n"
    "  --output FILE  write there instead; it must not exist\n\n"
    "Without CLUSTER.XML and --hosts the hosts are not known: the file is written all\n"
    "the same, with a line marked TO COMPLETE, and is refused by vmtwind until that\n"
    "is done.\n\n"
    "Exit codes: 0 the file is complete, 1 it is written, but has lines marked TO\n"
    "COMPLETE, 2 wrong usage, or an input can't be read, is not valid, or is not a\n"
    "mirror module: nothing is written.\n";
/* clang-format on */

static int read_doc(struct job *j, struct safekit_doc *doc, const char *path, const char *root,
		    struct vt_fail *fail)
{
	int rc = vt_read_file(path, j->text, sizeof j->text, fail);
	if (rc == -ENOENT)
		return vt_fail(fail, rc, "%s is not there", path);
	if (rc == 0)
		rc = safekit_read(doc, j->text, strlen(j->text), path, root, fail);
	if (rc != 0)
		return rc;
	return safekit_macros(doc, fail);
}

static int write_all(int fd, const char *text)
{
	size_t len = strlen(text);
	while (len > 0) {
		ssize_t n = write(fd, text, len);
		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0)
			return -errno;
		text += n;
		len -= (size_t)n;
	}
	return 0;
}

static int write_file(const char *path, const char *text, struct vt_fail *fail)
{
	const struct vt_new_file file = {text, strlen(text), .mode = 0644, .exclusive = true};
	int rc = vt_write_file(path, file);
	if (rc == -EEXIST)
		return vt_fail(fail, rc, "%s exists already; nothing is written", path);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s: %s", path, strerror(-rc));
	return 0;
}

static int write_out(const struct job *j, struct vt_fail *fail)
{
	if (j->output)
		return write_file(j->output, j->result.conf, fail);
	int rc = write_all(STDOUT_FILENO, j->result.conf);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write to standard output: %s", strerror(-rc));
	return 0;
}

static int read_all(struct job *j, struct vt_fail *fail)
{
	int rc = read_doc(j, &j->module, j->module_path, "safe", fail);
	if (rc == 0 && j->cluster_path)
		rc = read_doc(j, &j->cluster, j->cluster_path, "cluster", fail);
	return rc;
}

static enum exit_code import(struct job *j)
{
	struct vt_fail fail = {.code = 0};
	int rc = read_all(j, &fail);
	if (rc == 0)
		rc = safekit_map(&j->module, j->cluster_path ? &j->cluster : NULL, &j->want,
				 &j->result, &fail);
	if (rc == 0)
		rc = write_out(j, &fail);
	if (rc < 0)
		return vt_error(EX_BAD_INPUT, "%s", fail.text);
	const struct safekit_result *r = &j->result;
	fprintf(stderr, "%sunit %s: %u taken over, %u changed, %u not taken over, %u to complete\n",
		r->report, r->name, r->taken, r->changed, r->left, r->to_complete);
	return r->to_complete ? EX_FAILED : EX_DONE;
}

static enum exit_code parse_port(struct job *j)
{
	const char *port = j->want.port;
	size_t n = port ? strlen(port) : 0;
	unsigned long v =
	    n >= 1 && n <= 5 && strspn(port, "0123456789") == n ? strtoul(port, NULL, 10) : 0;
	if (port && (v < 1 || v > 65535))
		return vt_error(EX_BAD_INPUT,
				"--port '%.40s' must be a whole number from 1 to 65535", port);
	return EX_DONE;
}

static enum exit_code parse_files(struct job *j, int count, char **names)
{
	if (count < 1 || count > 2)
		return vt_error(EX_BAD_INPUT, "%s; see vmtwin-config import --help",
				count < 1 ? "no userconfig.xml was given"
					  : "at most two files: userconfig.xml and cluster.xml");
	j->module_path = names[0];
	j->cluster_path = count == 2 ? names[1] : NULL;
	return parse_port(j);
}

static void free_job(struct job *j)
{
	safekit_free(&j->module);
	safekit_free(&j->cluster);
	safekit_result_free(&j->result);
	g_free(j);
}

static enum exit_code run_import(const struct vt_call *call)
{
	struct job *j = g_new0(struct job, 1);
	j->want.hosts = vt_value(call, "hosts", NULL);
	j->want.unit = vt_value(call, "unit", NULL);
	j->want.port = vt_value(call, "port", NULL);
	j->output = vt_value(call, "output", NULL);
	enum exit_code code = parse_files(j, call->arguments, (char **)call->argument);
	if (code == EX_DONE)
		code = import(j);
	free_job(j);
	return code;
}

const struct vt_command config_cmd_import = {
    .name = "import",
    .summary = "creates a unit's file from the configuration of a SafeKit module",
    .arguments = "[FILE...]",
    .options = "hosts=HOSTS unit=NEW_UNIT port=NUMBER output=FILE",
    .help = help,
    .function = run_import,
};
