// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The command vmtwin-config check: reads the cluster's configuration, inspects this host, and
 * prints the findings.
 */
#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/text/json.h"
#include "base/paths.h"
#include "crm-config/site/config/backups.h"
#include "crm-config/site/change/files.h"
#include "crm-config/plan/cib/read.h"
#include "crm-config/plan/cluster/parts.h"
#include "crm-config/site/config/cmd.h"
#include "crm-config/site/host/gather.h"
#include "crm-config/site/host/mains.h"
#include "crm-config/site/host/ups.h"
#include "crm-config/site/config/trials.h"
#include "cluster/pacemaker/ask.h"

/* All input of the check. It is large, so it is allocated on the heap. */
struct input {
	struct config_files files;
	const char *cib_path;	       /* NULL: the live one */
	const char *peer, *peer_facts; /* NULL: not given */
	/* `described` is set if a file takes the place of the running cluster. */
	bool facts_only, want_host, no_host, described, json;
	bool brief; /* without the findings that are fine, and without repetitions */
	struct config_cib cib;
	struct host_facts peer_report;
	int64_t peer_report_ms; /* when they were gathered, by this host's clock */
	struct findings findings;
	char text[CONFIG_CIB_BYTES_MAX + 2];
};

/* clang-format off */
static const char help[] =
    "Usage: vmtwin check [--corosync-conf FILE] [--cib FILE]\n"
    "                    [--host-conf FILE] [--unit-dir DIR] [--site-conf FILE]\n"
    "                    [--host | --no-host] [--peer HOST]\n"
    "                    [--peer-facts FILE] [--verbose] [--json] [UNIT...]\n"
    "       vmtwin check --facts\n\n"
    "Calculates whether the times of leases, fencing, quorum and operations fit\n"
    "together, and reports what is unsafe. Also checks this host and its connection\n"
    "to the other one: versions, clock, names, rings, disks, VMs, services. For each\n"
    "VM that would come to this host, libvirt starts and ends a paused copy. Nothing\n"
    "is changed. With UNIT: only the findings about these units and about the whole\n"
    "cluster. `vmtwin-config check` is the same command.\n\n"
    "  --corosync-conf FILE  default " VT_COROSYNC_CONF "\n"
    "  --cib FILE            output of `cibadmin -Q`; default: the running cluster's\n"
    "  --host-conf FILE      default " VT_HOST_CONF "\n"
    "  --unit-dir DIR        default " VT_UNIT_DIR "\n"
    "  --site-conf FILE      default " VT_SITE_CONF "; with --unit-dir: none\n"
    "  --no-host             only the sums; this is the default with --cib and\n"
    "                        --corosync-conf\n"
    "  --host                check this host even then\n"
    "  --peer HOST           check the connection to this host only\n"
    "  --verbose             also show what is fine, with its sums and measurements;\n"
    "                        a pipe or a file always gets that\n"
    "  --json                for programs\n"
    "  --facts               only print this host's facts, which the other host can\n"
    "                        compare with its own\n"
    "  --peer-facts FILE     compare with these facts of the other host; - stands for\n"
    "                        standard input:\n"
    "                        ssh HOST vmtwin check --facts |\n"
    "                          vmtwin check --peer-facts -\n\n"
    "Exit codes: 0 all is well (or warnings only), 1 something is unsafe, 2 wrong\n"
    "usage or an input can't be read.\n";
/* clang-format on */

static int read_live_cib(struct input *in, struct vt_fail *fail)
{
	struct vt_fail why = {};
	g_autofree char *text = pacemaker_ask_cib(PACEMAKER_JOB_TIMEOUT_MS, &why);
	if (!text)
		return vt_fail(fail, why.code,
			       "the live CIB can't be read: %s; or use a CIB that was saved to "
			       "a file: --cib FILE",
			       why.text);
	return config_cib_parse(&in->cib, text, "the live CIB", fail);
}

static int read_cib(struct input *in, struct vt_fail *fail)
{
	if (!in->cib_path)
		return read_live_cib(in, fail);
	int rc = vt_read_file(in->cib_path, in->text, sizeof in->text, fail);
	if (rc == -ENOENT)
		return vt_fail(fail, rc, "%s does not exist; create it with `cibadmin -Q >FILE`",
			       in->cib_path);
	if (rc < 0)
		return rc;
	return config_cib_parse(&in->cib, in->text, in->cib_path, fail);
}

static const char *const severity[] =
    {[FINDING_OK] = "ok", [FINDING_WARNING] = "warning", [FINDING_ERROR] = "error"};

static void print_json(const struct findings *found)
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

static void print_text(const struct input *in)
{
	const struct findings *found = &in->findings;
	const struct config_facts facts = config_files_facts(&in->files, &in->cib);
	bool hidden = false, folded[CONFIG_FINDINGS_MAX] = {false};
	for (unsigned i = 0; i < found->count; i++) {
		const struct finding *f = &found->list[i];
		char others[CONFIG_TEXT_MAX] = "";
		if (in->brief && f->severity == FINDING_OK) {
			hidden = true;
			continue;
		}
		if (folded[i])
			continue;
		printf("%-8s %s\n", severity[f->severity], f->text);
		if (in->brief)
			config_fold_warnings(&facts, found, i, folded, others);
		if (others[0])
			printf("%-8s the same is true of %s\n", "", others);
	}
	/* A full table drops what is fine first: while it has any of that, no fault is missing. */
	if (found->count == CONFIG_FINDINGS_MAX && !hidden)
		printf("%-8s more findings than can be shown; correct these first, or check single "
		       "units\n",
		       "warning");
	printf("%u errors, %u warnings%s\n", found->errors, found->warnings,
	       hidden ? " (--verbose also shows what is fine)" : "");
}

static enum exit_code print(const struct input *in)
{
	if (in->json)
		print_json(&in->findings);
	else
		print_text(in);
	return in->findings.errors ? EX_FAILED : EX_DONE;
}

/* ---- this host ------------------------------------------------------------------------------- */

/* The other host's facts, from a file or standard input. */
static int read_peer_facts(struct input *in, struct vt_fail *fail)
{
	bool piped = strcmp(in->peer_facts, "-") == 0;
	struct stat st;
	int rc = vt_read_file(piped ? "/dev/stdin" : in->peer_facts, in->text, HOST_FACTS_BYTES_MAX,
			      fail);
	in->peer_report_ms = host_wall_ms();
	/*
	 * For a file, its modification time shows when the facts were gathered, by this host's
	 * clock.
	 */
	if (!piped && stat(in->peer_facts, &st) == 0)
		in->peer_report_ms =
		    (int64_t)st.st_mtim.tv_sec * 1000 + st.st_mtim.tv_nsec / (long)VT_NS_PER_MS;
	if (rc == -ENOENT)
		return vt_fail(fail, rc,
			       "%s does not exist; create it on the other host with `vmtwin check "
			       "--facts >FILE`",
			       in->peer_facts);
	if (rc < 0)
		return rc;
	return host_facts_parse(&in->peer_report, in->text,
				piped ? "standard input" : in->peer_facts, fail);
}

static struct host_inventory *gather(const struct input *in, struct vt_fail *fail)
{
	struct config_facts facts = config_files_facts(&in->files, &in->cib);
	struct host_gather_options options = {.unit_dir = in->files.unit_dir,
					      .corosync_path = in->files.corosync_path,
					      .host_path = in->files.host_path,
					      .peer = in->peer,
					      .facts_only = in->facts_only};
	return host_gather(&facts, &options, fail);
}

/* Only the other host's BMC is asked: a host cannot reach a BMC that shares its network port. */
static void check_ups(struct findings *out)
{
	struct host_ups ups;
	host_ups_inspect(&ups);
	if (ups.bypasses)
		report_finding(out, FINDING_WARNING,
			       "UPS: %s would power this host off alone, and its VMs would move to "
			       "a host that is going down too; run `vmtwin setup --ups`",
			       ups.program);
	host_ups_free(&ups);
}

static void check_mains(const struct config_files *files, const char *self, struct findings *out)
{
	static struct config_model model; /* large */
	char text[VT_ADVICE_MAX];
	if (config_model_load(&model, files->site_path, files->unit_dir, NULL) < 0)
		return;
	int peer = strcmp(model.site.host[0], self) == 0;
	if (host_mains_warning(&model.site.power[0][peer], model.site.host[peer], text))
		report_finding(out, FINDING_WARNING, "%s", text);
}

/* Adds the findings about this host. Returns 0, or a negative errno with the reason in fail. */
static int check_host(struct input *in, struct vt_fail *fail)
{
	struct config_facts facts = config_files_facts(&in->files, &in->cib);
	struct host_peer peer = {.facts = in->peer_facts ? &in->peer_report : NULL,
				 .here_ms = in->peer_report_ms};
	struct host_inventory *host = gather(in, fail);
	if (!host)
		return fail->code;
	host_check(&facts, host, &peer, &in->findings);
	if (!in->described && host->vms.progress == HOST_FINISHED && !host->vms.problem[0])
		config_check_by_trials(&facts, in->files.host_path, &in->findings);
	if (!in->described) {
		config_check_backups(&facts, host, !in->peer_facts, &in->findings);
		check_mains(&in->files, host->own.host, &in->findings);
		check_ups(&in->findings);
	}
	host_gather_free(host);
	return 0;
}

static enum exit_code print_facts(struct input *in)
{
	struct vt_fail fail = {.code = 0};
	int rc = config_files_read_present(&in->files, &fail);
	if (rc != 0)
		return vt_error(EX_BAD_INPUT, "%s", fail.text);
	struct host_inventory *host = gather(in, &fail);
	if (!host)
		return vt_error(EX_BAD_INPUT, "%s", fail.text);
	/*
	 * A host that is no node of the cluster still needs a name for the other host's messages.
	 */
	if (!host->own.host[0])
		gethostname(host->own.host, sizeof host->own.host - 1);
	rc = host_facts_print(&host->own, stdout);
	host_gather_free(host);
	if (rc != 0)
		return vt_error(EX_BAD_INPUT, "cannot write the facts: %s", strerror(-rc));
	return EX_DONE;
}

/* ---- all of it ------------------------------------------------------------------------------- */

static enum exit_code check(struct input *in, int count, char **names)
{
	struct vt_fail fail = {.code = 0}, host_fail = {.code = 0};
	if (in->peer_facts && read_peer_facts(in, &fail) < 0)
		return vt_error(EX_BAD_INPUT, "%s", fail.text);
	int rc = config_files_read(&in->files, count, names, &fail);
	if (rc == 0)
		rc = read_cib(in, &fail);
	if (rc == 0)
		config_files_check(&in->files, &in->cib, &in->findings);
	/* The host is checked even if the cluster does not run, because that may show why. */
	bool host = !in->no_host && (in->want_host || !in->described);
	if (host && check_host(in, &host_fail) < 0)
		return vt_error(EX_BAD_INPUT, "%s", host_fail.text);
	if (rc == 0)
		return print(in);
	if (in->findings.count > 0)
		print(in);
	return vt_error(EX_BAD_INPUT, "%s", fail.text);
}

static enum exit_code run_options(const struct vt_call *call, struct input *in)
{
	if (in->no_host && (in->want_host || in->peer || in->facts_only))
		return vt_error(EX_BAD_INPUT,
				"--no-host contradicts --host, --peer, --peer-facts and --facts");
	if (in->facts_only && (in->peer_facts || in->json || call->arguments > 0))
		return vt_error(EX_BAD_INPUT,
				"--facts prints the facts of the whole host: it can't be "
				"combined with UNIT or --peer-facts, and has no --json");
	if (in->facts_only)
		return print_facts(in);
	return check(in, call->arguments, (char **)call->argument);
}

static enum exit_code run_check(const struct vt_call *call)
{
	struct input *in = g_new0(struct input, 1);
	in->files.corosync_path = vt_value(call, "corosync-conf", VT_COROSYNC_CONF);
	in->cib_path = vt_value(call, "cib", NULL);
	in->files.host_path = vt_value(call, "host-conf", VT_HOST_CONF);
	in->files.unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	in->peer = vt_value(call, "peer", NULL);
	in->peer_facts = vt_value(call, "peer-facts", NULL);
	in->facts_only = vt_given(call, "facts");
	in->want_host = vt_given(call, "host") || in->peer_facts;
	in->json = vt_given(call, "json");
	in->brief = isatty(STDOUT_FILENO) && !vt_given(call, "verbose");
	in->no_host = vt_given(call, "no-host");
	in->described = in->cib_path || vt_given(call, "corosync-conf");
	in->files.site_path =
	    config_site_path(vt_value(call, "site-conf", NULL), in->files.unit_dir);
	enum exit_code code = run_options(call, in);
	g_free(in);
	return code;
}

const struct vt_command config_cmd_check = {
    .name = "check",
    .summary = "checks times, fencing, quorum and this host, and reports what is unsafe",
    .arguments = "[ANY_UNIT...]",
    .options = "corosync-conf=FILE cib=FILE host-conf=FILE unit-dir=DIR site-conf=FILE peer=HOST "
	       "peer-facts=FILE facts host json no-host verbose",
    .help = help,
    .function = run_check,
};
