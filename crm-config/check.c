// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin-config check: reads what the cluster is made of, looks at this host, and prints the
 * verdict. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/conf/conffile.h"
#include "base/os/dir.h"
#include "base/text/json.h"
#include "base/paths.h"
#include "base/os/spawn.h"
#include "crm-config/cluster/check.h"
#include "crm-config/cib/read.h"
#include "crm-config/cmd.h"
#include "crm-config/model/model.h"
#include "crm-config/host/gather.h"

#define CIBADMIN "/usr/sbin/cibadmin"
#define CIBADMIN_LIMIT_MS 20000

/* All that is read. Large: on the heap. */
struct input {
	/* cib_path NULL: the live one */
	const char *corosync_path, *cib_path, *host_path, *unit_dir, *site_path;
	const char *peer, *peer_facts; /* NULL: not given */
	/* described: a file takes the place of the running cluster */
	bool facts_only, want_host, no_host, described, json;
	struct cf_corosync corosync;
	struct cf_cib cib;
	struct vt_hostconf host;
	struct vt_unitconf unit[VT_UNITS_MAX];
	struct vt_unitconf site; /* what a new unit would have */
	unsigned units, named;	 /* the named ones come first */
	struct hc_facts peer_told;
	int64_t peer_told_ms; /* this host's clock then */
	struct cf_model model;
	bool has_model;
	char model_trouble[sizeof((struct vt_fail *)0)->text]; /* "": there is none */
	struct cf_findings findings;
	char text[CF_CIB_BYTES_MAX + 2];
};

/* clang-format off */
static const char help[] =
    "Usage: vmtwin-config check [--corosync-conf FILE] [--cib FILE]\n"
    "                           [--host-conf FILE] [--unit-dir DIR] [--site-conf FILE]\n"
    "                           [--host | --no-host] [--peer HOST]\n"
    "                           [--peer-facts FILE] [--json] [UNIT...]\n"
    "       vmtwin-config check --facts\n\n"
    "Calculates whether the times of leases, fencing, quorum and operations fit\n"
    "together, shows each sum, and reports what is unsafe. Also checks this host and\n"
    "its connection to the other one: versions, clock, names, rings, disks, VMs,\n"
    "services. Nothing is changed. With UNIT: only the findings about these units and\n"
    "about the whole cluster.\n\n"
    "  --corosync-conf FILE  default " VT_COROSYNC_CONF "\n"
    "  --cib FILE            output of `cibadmin -Q`; default: the running cluster's\n"
    "  --host-conf FILE      default " VT_HOST_CONF "\n"
    "  --unit-dir DIR        default " VT_UNIT_DIR "\n"
    "  --site-conf FILE      default " VT_SITE_CONF "; with --unit-dir: none\n"
    "  --no-host             only the sums; this is the default with --cib and\n"
    "                        --corosync-conf\n"
    "  --host                check this host even then\n"
    "  --peer HOST           check the connection to this host only\n"
    "  --json                for programs\n"
    "  --facts               only print this host's facts, which the other host can\n"
    "                        compare with its own\n"
    "  --peer-facts FILE     compare with these facts of the other host; - stands for\n"
    "                        standard input:\n"
    "                        ssh HOST vmtwin-config check --facts |\n"
    "                          vmtwin-config check --peer-facts -\n\n"
    "Exit codes: 0 all is well (or warnings only), 1 something is unsafe, 2 wrong\n"
    "usage or an input can't be read.\n";
/* clang-format on */

static int read_corosync(struct input *in, struct vt_fail *fail)
{
	int rc = vt_conf_read(in->corosync_path, in->text, sizeof in->text, fail);
	if (rc == -ENOENT)
		return vt_fail(fail, rc,
			       "%s does not exist; give corosync's file with --corosync-conf FILE",
			       in->corosync_path);
	return rc < 0 ? rc : cf_corosync_parse(&in->corosync, in->text, in->corosync_path, fail);
}

static int read_live_cib(struct input *in, struct vt_fail *fail)
{
	char program[] = CIBADMIN, query[] = "-Q";
	char *const argv[] = {program, query, NULL};
	int rc = vt_run(argv, CIBADMIN_LIMIT_MS, in->text, sizeof in->text);
	if (rc == 0)
		return cf_cib_parse(&in->cib, in->text, "the live CIB", fail);
	if (rc < 0)
		return vt_fail(fail, rc,
			       "the live CIB can't be read: " CIBADMIN
			       " -Q: %s; with a CIB saved in a file: --cib FILE",
			       strerror(-rc));
	return vt_fail(fail, -EHOSTDOWN,
		       "the live CIB can't be read (" CIBADMIN
		       " -Q ended with %d): the cluster does not run on this host, or you are not "
		       "root; start it (`pcs cluster start`), or use a CIB that was saved to a "
		       "file: --cib FILE",
		       rc);
}

static int read_cib(struct input *in, struct vt_fail *fail)
{
	if (!in->cib_path)
		return read_live_cib(in, fail);
	int rc = vt_conf_read(in->cib_path, in->text, sizeof in->text, fail);
	if (rc == -ENOENT)
		return vt_fail(fail, rc, "%s does not exist; create it with `cibadmin -Q >FILE`",
			       in->cib_path);
	return rc < 0 ? rc : cf_cib_parse(&in->cib, in->text, in->cib_path, fail);
}

static bool have_unit(const struct input *in, const char *name)
{
	for (unsigned i = 0; i < in->units; i++)
		if (strcmp(in->unit[i].name, name) == 0)
			return true;
	return false;
}

static int add_unit(struct input *in, const char *name, struct vt_fail *fail)
{
	if (in->units == VT_UNITS_MAX)
		return vt_fail(fail, -EINVAL, "more than %d units", VT_UNITS_MAX);
	int rc = vt_unitconf_load(&in->unit[in->units], in->unit_dir, name, fail);
	if (rc == -ENOENT)
		return vt_fail(fail, rc, "no unit '%s' in %s", name, in->unit_dir);
	if (rc == 0)
		in->units++;
	return rc;
}

static int add_all_units(struct input *in, struct vt_fail *fail)
{
	char **names;
	int n = vt_unit_files(in->unit_dir, &names);
	if (n < 0)
		return vt_fail(fail, n, "cannot read %s: %s", in->unit_dir, strerror(-n));
	int rc = 0;
	for (int i = 0; i < n && rc == 0; i++)
		if (!have_unit(in, names[i]))
			rc = add_unit(in, names[i], fail);
	vt_unit_files_free(names, n);
	if (rc < 0)
		return rc;
	rc = in->site_path ? vt_unitconf_load_site(&in->site, in->site_path, fail) : -ENOENT;
	if (rc == -ENOENT && in->units > 0)
		return 0;
	if (rc == -ENOENT)
		rc = vt_fail(fail, -ENOENT,
			     "no unit in %s, so there is nothing to check; make one with `vmtwin "
			     "protect VM`",
			     in->unit_dir);
	return rc;
}

/* What the files mean together, which only DRBD asks for. That they contradict each other is said
 * where that is missed. */
static void read_model(struct input *in)
{
	struct vt_fail fail = {.code = 0};
	bool drbd = false;
	for (unsigned i = 0; i < in->units; i++)
		drbd |= in->unit[i].drbd;
	in->has_model = drbd && cf_model_load(&in->model, in->site_path, in->unit_dir, &fail) == 0;
	if (drbd && !in->has_model)
		snprintf(in->model_trouble, sizeof in->model_trouble, "%s", fail.text);
}

/* Those named first, then all others: fencing waits for the longest lease of all. */
static int read_units(struct input *in, int count, char **names, struct vt_fail *fail)
{
	int rc = 0;
	for (int i = 0; i < count && rc == 0; i++)
		if (!have_unit(in, names[i]))
			rc = add_unit(in, names[i], fail);
	unsigned named = in->units;
	if (rc == 0)
		rc = add_all_units(in, fail);
	in->named = count > 0 ? named : in->units;
	if (rc == 0)
		read_model(in);
	return rc;
}

static const char *const severity[] =
    {[CF_OK] = "ok", [CF_WARNING] = "warning", [CF_ERROR] = "error"};

static void print_json(const struct cf_findings *found)
{
	struct json_object *document = vt_json_begin(), *list = vt_json_array(document, "findings");
	for (unsigned i = 0; i < found->count; i++) {
		struct json_object *to = vt_json_element(list);
		vt_json_text(to, "severity", severity[found->list[i].severity]);
		vt_json_text(to, "text", found->list[i].text);
	}
	vt_json_number(document, "errors", found->errors);
	vt_json_number(document, "warnings", found->warnings);
	vt_json_end(document, stdout);
}

static void print_text(const struct cf_findings *found)
{
	for (unsigned i = 0; i < found->count; i++)
		printf("%-8s %s\n", severity[found->list[i].severity], found->list[i].text);
	if (found->count == CF_FINDINGS_MAX)
		printf("%-8s more findings than can be shown; correct these first, or check single "
		       "units\n",
		       "warning");
	printf("%u errors, %u warnings\n", found->errors, found->warnings);
}

static int print(const struct input *in)
{
	(in->json ? print_json : print_text)(&in->findings);
	return in->findings.errors ? CF_EXIT_REFUSED : CF_EXIT_OK;
}

/* ---- this host ------------------------------------------------------------------------------- */

/* The other host's facts, from a file or standard input. */
static int read_peer_facts(struct input *in, struct vt_fail *fail)
{
	bool piped = strcmp(in->peer_facts, "-") == 0;
	struct stat st;
	int rc =
	    vt_conf_read(piped ? "/dev/stdin" : in->peer_facts, in->text, HC_FACTS_BYTES_MAX, fail);
	in->peer_told_ms = hc_wall_ms();
	/* a file was written when it was told, by this host's clock */
	if (!piped && stat(in->peer_facts, &st) == 0)
		in->peer_told_ms =
		    (int64_t)st.st_mtim.tv_sec * 1000 + st.st_mtim.tv_nsec / (long)VT_NS_PER_MS;
	if (rc == -ENOENT)
		return vt_fail(fail, rc,
			       "%s does not exist; create it on the other host with `vmtwin-config "
			       "check --facts >FILE`",
			       in->peer_facts);
	return rc < 0 ? rc
		      : hc_facts_parse(&in->peer_told, in->text,
				       piped ? "standard input" : in->peer_facts, fail);
}

static struct cf_facts facts_of(const struct input *in)
{
	return (struct cf_facts){.corosync = &in->corosync,
				 .cib = &in->cib,
				 .host = &in->host,
				 .unit = in->unit,
				 .units = in->units,
				 .named = in->named,
				 .model = in->has_model ? &in->model : NULL,
				 .model_trouble = in->model_trouble[0] ? in->model_trouble : NULL};
}

static struct hc_host *gather(const struct input *in, struct vt_fail *fail)
{
	struct cf_facts facts = facts_of(in);
	struct hc_wish wish = {.unit_dir = in->unit_dir,
			       .corosync_path = in->corosync_path,
			       .host_path = in->host_path,
			       .peer = in->peer,
			       .facts_only = in->facts_only};
	return hc_gather(&facts, &wish, fail);
}

/* Adds what there is to say of this host. 0 or negative errno. */
static int check_host(struct input *in, struct vt_fail *fail)
{
	struct cf_facts facts = facts_of(in);
	struct hc_peer peer = {.facts = in->peer_facts ? &in->peer_told : NULL,
			       .here_ms = in->peer_told_ms};
	struct hc_host *host = gather(in, fail);
	if (!host)
		return fail->code;
	hc_check(&facts, host, &peer, &in->findings);
	hc_gather_free(host);
	return 0;
}

/* What is not there yet is left out: hosts are compared before there is a cluster too. */
static int print_facts(const struct vt_command *cmd, struct input *in)
{
	struct vt_fail fail = {.code = 0};
	int rc = read_corosync(in, &fail);
	if (rc == -ENOENT)
		rc = 0;
	if (rc == 0)
		rc = vt_hostconf_load(&in->host, in->host_path, &fail);
	if (rc == 0)
		rc = read_units(in, 0, NULL, &fail);
	if (rc == -ENOENT)
		rc = 0;
	struct hc_host *host = rc == 0 ? gather(in, &fail) : NULL;
	if (!host)
		return vt_command_error(cmd, CF_EXIT_BAD, "%s", fail.text);
	if (!host->own
		 .host[0]) /* no node of the cluster: the other host has to call it something */
		gethostname(host->own.host, sizeof host->own.host - 1);
	rc = hc_facts_print(&host->own, stdout);
	hc_gather_free(host);
	return rc == 0 ? CF_EXIT_OK
		       : vt_command_error(cmd, CF_EXIT_BAD, "cannot write the facts: %s",
					  strerror(-rc));
}

/* ---- all of it ------------------------------------------------------------------------------- */

static int read_cluster(struct input *in, int count, char **names, struct vt_fail *fail)
{
	int rc = read_corosync(in, fail);
	if (rc < 0)
		memset(&in->corosync, 0, sizeof in->corosync);
	if (rc == 0)
		rc = vt_hostconf_load(&in->host, in->host_path, fail);
	if (rc == 0)
		rc = read_units(in, count, names, fail);
	return rc == 0 ? read_cib(in, fail) : rc;
}

static int check(const struct vt_command *cmd, struct input *in, int count, char **names)
{
	struct vt_fail fail = {.code = 0}, host_fail = {.code = 0};
	if (in->peer_facts && read_peer_facts(in, &fail) < 0)
		return vt_command_error(cmd, CF_EXIT_BAD, "%s", fail.text);
	int rc = read_cluster(in, count, names, &fail);
	struct cf_facts facts = facts_of(in);
	if (in->units == 0) { /* the cluster is judged as it would be for its first unit */
		facts.unit = &in->site;
		facts.units = 1;
	}
	if (rc == 0)
		cf_check(&facts, &in->findings);
	/* without a cluster that runs the host is looked at all the same: it may tell why */
	bool host = !in->no_host && (in->want_host || !in->described);
	if (host && check_host(in, &host_fail) < 0)
		return vt_command_error(cmd, CF_EXIT_BAD, "%s", host_fail.text);
	if (rc == 0)
		return print(in);
	if (in->findings.count > 0)
		print(in);
	return vt_command_error(cmd, CF_EXIT_BAD, "%s", fail.text);
}

static int run_options(const struct vt_command *cmd, struct input *in, int argc, char **argv)
{
	if (in->no_host && (in->want_host || in->peer || in->facts_only))
		return vt_command_error(cmd, CF_EXIT_BAD,
					"--no-host contradicts --host, --peer, --peer-facts and "
					"--facts");
	if (in->facts_only && (in->peer_facts || in->json || optind < argc))
		return vt_command_error(cmd, CF_EXIT_BAD,
					"--facts prints the facts of the whole host: it can't be "
					"combined with UNIT or --peer-facts, and has no --json");
	return in->facts_only ? print_facts(cmd, in) : check(cmd, in, argc - optind, argv + optind);
}

static int run_check(const struct vt_command *cmd, int argc, char **argv)
{
	struct input *in = calloc(1, sizeof *in);
	if (!in)
		return vt_command_error(cmd, CF_EXIT_BAD, "out of memory");
	in->corosync_path = VT_COROSYNC_CONF;
	in->host_path = VT_HOST_CONF;
	in->unit_dir = VT_UNIT_DIR;
	const struct vt_option_into options[] = {{"corosync-conf", &in->corosync_path,
						  &in->described},
						 {"cib", &in->cib_path, &in->described},
						 {"host-conf", &in->host_path, NULL},
						 {"unit-dir", &in->unit_dir, NULL},
						 {"site-conf", &in->site_path, NULL},
						 {"peer", &in->peer, NULL},
						 {"peer-facts", &in->peer_facts, &in->want_host},
						 {"facts", NULL, &in->facts_only},
						 {"host", NULL, &in->want_host},
						 {"json", NULL, &in->json},
						 {"no-host", NULL, &in->no_host},
						 {0}};
	int c = vt_options(cmd, argc, argv, options);
	int code = c == VT_OPTION_HELP ? CF_EXIT_OK : CF_EXIT_BAD;
	in->site_path = cf_site_path(in->site_path, in->unit_dir);
	if (c == VT_OPTION_END)
		code = run_options(cmd, in, argc, argv);
	free(in);
	return code;
}

const struct vt_command cf_cmd_check = {
    .name = "check",
    .summary = "checks times, fencing, quorum and this host, and reports what is unsafe",
    .help = help,
    .run = run_check,
};
