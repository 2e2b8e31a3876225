// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin-config apply: puts into force what the unit files say, and nothing else. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/conf/conffile.h"
#include "base/paths.h"
#include "base/os/spawn.h"
#include "crm-config/cmd.h"
#include "crm-config/model/corosync_conf.h"
#include "crm-config/cib/applied.h"
#include "crm-config/cib/bind.h"
#include "crm-config/cib/fall_back.h"
#include "crm-config/cib/live.h"
#include "crm-config/cib/merge.h"
#include "crm-config/cib/normal.h"
#include "crm-config/cib/nvset.h"
#include "crm-config/cib/owned.h"
#include "crm-config/cib/read.h"
#include "crm-config/cluster/check.h"
#include "crm-config/host/facts.h"
#include "crm-config/cib/selection.h"
#include "crm-config/trial.h"
#include "errand/ask.h"

#define CHECK_LIMIT_MS 60000
#define ERRAND_MS 5000
#define OLDER "vmtwind on %s is of an older release, or does not run"
#define TEXT_MAX_BYTES 65536

/* clang-format off */
static const char help[] =
    "Usage: vmtwin-config apply [--dry-run] [--force] [--live] [--unit-dir DIR]\n"
    "                           [--corosync-conf FILE] [--host-conf FILE]\n"
    "                           [--site-conf FILE] [--site | UNIT...]\n\n"
    "Changes the running cluster's resources, constraints, fencing and properties to\n"
    "match the unit files (vmtwin-unit(5)). Settings that match already, and all that\n"
    "does not belong to vmtwin, stay unchanged. The command first shows what it\n"
    "changes, then what Pacemaker will do. With UNIT: only the resources of these\n"
    "units. It can be repeated at any time.\n\n"
    "A configuration that `vmtwin-config check` finds unsafe is refused. So is a new\n"
    "require_ping or witness that does not answer, and a change that would leave a\n"
    "running VM off, or for which Pacemaker's plan is unknown.\n\n"
    "  --dry-run             show the changes, but make none\n"
    "  --force               also if the other host has applied a newer unit file\n"
    "  --live                let VMs move live that an older release has configured;\n"
    "                        they keep running\n"
    "  --site                only fencing and properties, and no unit's resources\n"
    "  --unit-dir DIR        default " VT_UNIT_DIR "\n"
    "  --site-conf FILE      default " VT_SITE_CONF "; with --unit-dir: none\n"
    "  --corosync-conf FILE  for the check; default " VT_COROSYNC_CONF "\n"
    "  --host-conf FILE      for the check; default " VT_HOST_CONF "\n\n"
    "Exit codes: 0 done, or nothing to do; 1 refused, nothing was changed; 2 wrong\n"
    "usage, or an input can't be read.\n";
/* clang-format on */

struct apply {
	const struct vt_command *cmd;
	bool dry_run, force, live, site_only;
	const char *unit_dir, *site_conf, *corosync_conf, *host_conf;
	struct cf_model m;
	struct cf_wanted wanted;
	struct cf_corosync corosync;
	struct vt_cluster_timing timing; /* of that */
	xmlDoc *before, *after;
	struct cf_cib cib; /* of before */
	char text[TEXT_MAX_BYTES], plan_before[TEXT_MAX_BYTES];
};

static int refuse(const struct apply *a, const char *text)
{
	fflush(stdout);
	vt_command_error(a->cmd, CF_EXIT_BAD, "%s", text);
	return CF_EXIT_REFUSED;
}

static bool uses_twin(const struct cf_cib *cib)
{
	for (unsigned i = 0; i < cib->devices; i++)
		if (cib->device[i].vmtwin)
			return true;
	return false;
}

/* A cluster that is fenced by what somebody else has configured stays so; the check below looks at
 * it. */
static int look_at_fencing(struct apply *a, struct vt_fail *fail)
{
	bool drbd = false;
	for (unsigned i = 0; i < a->m.units; i++)
		drbd |= a->m.unit[i].conf.drbd;
	if (drbd && uses_twin(&a->cib))
		return vt_fail(fail, -EPERM,
			       "fence_vmtwin is configured, but a unit has storage = drbd. "
			       "fence_vmtwin relies on leases, which DRBD does not have. Configure "
			       "power fencing for both hosts, and first delete the device of "
			       "fence_vmtwin with pcs stonith delete");
	if ((!a->wanted.site && !drbd) || cf_model_can_fence(&a->m, fail) == 0)
		return 0;
	bool said = false;
	for (int l = 0; l < CF_FENCE_LEVELS; l++)
		for (int h = 0; h < CF_HOSTS; h++)
			said |= a->m.site.power[l][h].agent[0] != '\0';
	if (drbd || said || cf_model_fences_itself(&a->m) || a->cib.devices == 0)
		return -EPERM;
	printf("The unit files do not contain any fencing: the configured fence devices stay "
	       "unchanged.\n");
	a->wanted.site = false;
	return 0;
}

/* One storage is not changed into the other under a VM. */
static int look_at_storage(const struct apply *a, struct vt_fail *fail)
{
	char id[VT_UNIT_NAME_MAX + 32];
	for (unsigned i = 0; i < a->m.units; i++) {
		const struct cf_unit *u = &a->m.unit[i];
		snprintf(id, sizeof id, "%s-%s-clone", u->conf.name,
			 u->conf.drbd ? "mirror" : "drbd");
		if (a->wanted.unit[i] &&
		    cf_child_of_id(cf_section(a->before, "resources"), "clone", id))
			return vt_fail(fail, -EEXIST,
				       "unit %s is in the cluster with another storage (%s); "
				       "remove it first: vmtwin-config remove %s",
				       u->conf.name, id, u->conf.name);
	}
	return 0;
}

/* The times are those that corosync has. That its file can't be read is said by the check. */
static void look_at_corosync(struct apply *a)
{
	struct vt_fail fail = {0};
	if (vt_conf_read(a->corosync_conf, a->text, sizeof a->text, &fail) < 0 ||
	    cf_corosync_parse(&a->corosync, a->text, a->corosync_conf, &fail) < 0) {
		a->corosync.node_count = 0;
		return;
	}
	a->timing = cf_corosync_timing(&a->corosync);
	a->wanted.timing = &a->timing;
	struct vt_unitconf pair = {0};
	memcpy(pair.hosts, a->m.site.host, sizeof pair.hosts);
	const struct cf_facts facts = {.corosync = &a->corosync,
				       .cib = &a->cib,
				       .unit = &pair,
				       .units = 1};
	a->wanted.delay_s = cf_missing_delay_s(&facts);
}

static int follow(struct apply *a, struct vt_fail *fail)
{
	char id[VT_UNITS_MAX][VT_UNIT_NAME_MAX + 32];
	const char *copies[VT_UNITS_MAX + 1] = {NULL};
	for (unsigned i = 0, count = 0; i < a->m.units; i++) {
		const struct vt_unitconf *u = &a->m.unit[i].conf;
		snprintf(id[i], sizeof id[i], "%s-%s-clone", u->name, u->drbd ? "drbd" : "mirror");
		if (a->wanted.unit[i])
			copies[count++] = id[i];
	}
	return cf_follow(a->after, copies, fail);
}

/* The cluster has that host now. */
static bool is_online(const struct apply *a, const char *host)
{
	const xmlNode *status = vt_xml_child(xmlDocGetRootElement(a->before), "status");
	for (const xmlNode *n = status ? status->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "node_state") && strcmp(vt_xml_attr(n, "uname"), host) == 0)
			return strcmp(vt_xml_attr(n, "join"), "member") == 0;
	return false;
}

static bool can_move(const char *host)
{
	struct vt_fail fail = {0};
	char *said;
	const struct errand errand = {host, "can-move", "", .patience_ms = ERRAND_MS};
	int code = errand_ask(&errand, &said, &fail);
	free(said);
	return code == 0;
}

/* Pacemaker would ban the VM from a host whose agent lacks migrate_from. NULL: none is known. */
static const char *find_older_host(const struct apply *a)
{
	const char *host[] = {a->m.site.host[0], a->m.site.host[1]};
	if (!is_online(a, host[0]) || !is_online(a, host[1]))
		return NULL;
	bool first = can_move(host[0]), second = can_move(host[1]);
	/* Neither: vmtwind may not be started yet, in a new cluster. */
	return first == second && (first || !a->live) ? NULL : host[first];
}

/* A VM stays as it is configured, unless --live is given. */
static int look_at_moves(struct apply *a, struct vt_fail *fail)
{
	const xmlNode *resources = cf_section(a->before, "resources");
	const char *older = NULL;
	bool asked = false;
	for (unsigned i = 0; i < a->m.units; i++) {
		const struct vt_unitconf *u = &a->m.unit[i].conf;
		const xmlNode *vm = cf_resource_of_id(resources, u->name);
		if (!a->wanted.unit[i] || u->drbd || cf_may_migrate(vm))
			continue;
		if (!asked && (!vm || a->live)) {
			older = find_older_host(a);
			asked = true;
		}
		if (older && a->live)
			return vt_fail(fail, -EPERM,
				       OLDER
				       "; upgrade it and start it there first; nothing was changed",
				       older);
		a->wanted.restarts[i] = vm ? !a->live : older != NULL;
		if (older && !vm)
			printf("%s will move only by a shutdown and a start: " OLDER
			       ". Later, run: vmtwin-config apply --live\n",
			       u->name, older);
	}
	a->wanted.one_move = !cf_pair_find(cf_section(a->before, "crm_config"),
					   "cluster_property_set", "migration-limit");
	return 0;
}

static int merge(struct apply *a, struct vt_fail *fail)
{
	struct cf_owned owned;
	for (unsigned i = 0; i < a->m.units; i++)
		a->wanted.there[i] =
		    cf_resource_of_id(cf_section(a->before, "resources"), a->m.unit[i].conf.name);
	xmlDoc *wanted = cf_cib_build(&a->m, &a->wanted);
	int rc = cf_owned_init(&owned, a->m.units) && wanted
		     ? 0
		     : vt_fail(fail, -ENOMEM, "out of memory; nothing was changed");
	for (unsigned i = 0; i < a->m.units && rc == 0; i++)
		if (a->wanted.unit[i])
			rc = cf_owned_add(&owned, a->before, a->m.unit[i].conf.name,
					  a->m.unit[i].ping[0] != '\0', fail);
	if (rc == 0 && !(a->after = xmlCopyDoc(a->before, 1)))
		rc = vt_fail(fail, -ENOMEM, "out of memory; nothing was changed");
	if (rc == 0)
		rc = cf_merge(a->after, wanted, owned.id, fail);
	if (rc == 0 && a->wanted.site)
		rc = cf_fall_back(a->after, &a->m, fail);
	if (rc == 0)
		rc = follow(a, fail);
	if (rc == 0) {
		cf_keep_disarmed(a->before, a->after);
		cf_tell_ruled(stderr, a->after, wanted);
	}
	cf_owned_free(&owned);
	xmlFreeDoc(wanted);
	return rc;
}

static unsigned show_difference(const struct apply *a)
{
	struct cf_lines before = cf_normal(a->before), after = cf_normal(a->after);
	unsigned changes = cf_lines_diff(stdout, &before, &after);
	cf_lines_free(&before);
	cf_lines_free(&after);
	return changes;
}

/* The sums, for the configuration as it would be. */
static int look_at_sums(struct apply *a, const struct cf_change *c, const char *verdict)
{
	const char *const argv[] = {"/proc/self/exe",
				    "check",
				    "--cib",
				    c->after,
				    "--corosync-conf",
				    a->corosync_conf,
				    "--host-conf",
				    a->host_conf,
				    "--unit-dir",
				    a->unit_dir,
				    a->site_conf ? "--site-conf" : NULL,
				    a->site_conf,
				    NULL};
	int rc = vt_run((char *const *)(uintptr_t)argv, CHECK_LIMIT_MS, a->text, sizeof a->text);
	fflush(stdout);
	for (const char *line = a->text; rc == 0 && line; line = strchr(line, '\n')) {
		line += *line == '\n';
		if (strncmp(line, "warning", 7) == 0)
			fprintf(stderr, "%.*s\n", (int)strcspn(line, "\n"), line);
	}
	if (rc == 0)
		return CF_EXIT_OK;
	if (rc != CF_EXIT_REFUSED)
		return vt_command_error(a->cmd, CF_EXIT_BAD,
					"the times can't be checked (vmtwin-config check, above); "
					"nothing was changed");
	for (char *rest = NULL, *line = strtok_r(a->text, "\n", &rest); line;
	     line = strtok_r(NULL, "\n", &rest))
		if (strncmp(line, "error", 5) == 0)
			fprintf(stderr, "%s\n", line);
	return refuse(a, verdict);
}

/* The hosts may have different stores. */
static int write_pair(void *ctx, unsigned line, const char *key, const char *value,
		      struct vt_fail *fail)
{
	(void)line;
	(void)fail;
	if (strcmp(key, "store") != 0)
		fprintf(ctx, "%s=%s\n", key, value);
	return 0;
}

/* The unit's file on this host. 0 or negative errno with fail. */
static int look_at_file(struct apply *a, const char *unit, struct cf_applied *file,
			struct vt_fail *fail)
{
	char path[VT_PATH_MAX + VT_UNIT_NAME_MAX + 8], hash[VT_HASH_MAX];
	char *said = NULL;
	size_t size;
	struct stat st;
	*file = (struct cf_applied){0};
	gethostname(file->host, sizeof file->host - 1);
	snprintf(path, sizeof path, "%s/%s.conf", a->unit_dir, unit);
	if (stat(path, &st) != 0)
		return vt_fail(fail, -errno, "cannot read %s: %s", path, strerror(errno));
	file->at = st.st_mtime;
	int rc = vt_conf_read(path, a->text, sizeof a->text, fail);
	FILE *out = rc == 0 ? open_memstream(&said, &size) : NULL;
	if (rc == 0)
		rc = out ? vt_unitconf_pairs(a->text, path, write_pair, out, fail)
			 : vt_fail(fail, -ENOMEM, "out of memory; nothing was changed");
	if (out && fclose(out) != 0 && rc == 0)
		rc = vt_fail(fail, -ENOMEM, "out of memory; nothing was changed");
	if (rc == 0) {
		vt_digest_text(said, hash);
		snprintf(file->hash, sizeof file->hash, "%.8s", hash);
	}
	free(said);
	return rc;
}

/* Nothing that the other host has set is undone by an older file; and the other one will know. */
static int look_at_age(struct apply *a, struct vt_fail *fail)
{
	int rc = 0;
	for (unsigned i = 0; i < a->m.units && rc == 0; i++) {
		const char *unit = a->m.unit[i].conf.name;
		struct cf_applied file;
		if (!a->wanted.unit[i])
			continue;
		rc = look_at_file(a, unit, &file, fail);
		if (rc == 0 && !a->force)
			rc = cf_applied_look(a->before, unit, &file, fail);
		file.at = time(NULL);
		if (rc == 0)
			cf_applied_note(a->after, unit, &file);
	}
	return rc;
}

static bool ping_is_in_force(const struct apply *a, const struct cf_unit *u)
{
	char id[VT_UNIT_NAME_MAX + 16];
	snprintf(id, sizeof id, CF_PING, u->conf.name);
	const xmlNode *ping = cf_find_id(cf_section(a->before, "resources"), id);
	return strcmp(cf_pair_value(ping, "instance_attributes", "host_list"), u->ping) == 0;
}

/* That vmtwind.conf can't be read is said by the check. */
static int try_values(const struct apply *a, struct vt_fail *fail)
{
	struct vt_hostconf host;
	struct vt_fail unread = {0};
	int rc = 0;
	for (unsigned i = 0; i < a->m.units && rc == 0; i++)
		if (a->wanted.unit[i])
			rc = cf_try_ping(&a->m.site, &a->corosync, &a->m.unit[i],
					 ping_is_in_force(a, &a->m.unit[i]), fail);
	bool twin = a->wanted.twin || (a->wanted.site && cf_model_fences_itself(&a->m));
	if (rc == 0 && twin && vt_hostconf_load(&host, a->host_conf, &unread) == 0)
		rc = cf_try_witnesses(&host.witness, a->host_conf, a->wanted.twin, fail);
	return rc;
}

static int unknown_plan(struct vt_fail *fail)
{
	return vt_fail(fail, -EIO,
		       "it is unknown whether Pacemaker would stop a VM for these changes, because "
		       "crm_simulate gave no plan; to see why, run: crm_simulate --live-check "
		       "--simulate; nothing was changed");
}

/* Shows what Pacemaker will do. The present plan can only excuse a stop, so a change that repairs
 * a configuration without a plan is accepted. */
static int try_plan(struct apply *a, const struct cf_change *c, struct vt_fail *fail)
{
	int rc = 0;
	if (!cf_change_simulate(c->after, a->text, sizeof a->text))
		return unknown_plan(fail);
	printf("Pacemaker will do this:\n%s", a->text[0] ? a->text : "  nothing\n");
	if (!a->text[0])
		return 0;
	bool known = cf_change_simulate(c->before, a->plan_before, sizeof a->plan_before);
	for (unsigned i = 0; i < a->m.units && rc == 0; i++)
		rc =
		    cf_try_plan(known ? a->plan_before : "", a->text, a->m.unit[i].conf.name, fail);
	return rc < 0 && !known ? unknown_plan(fail) : rc;
}

static int put_into_force(struct apply *a, const struct cf_change *c)
{
	struct vt_fail fail = {0};
	if (cf_change_verify(c, a->after, &fail) < 0)
		return refuse(a, fail.text);
	int code = look_at_sums(a, c,
				"this configuration would be unsafe (see the errors of "
				"vmtwin-config check above); nothing was changed");
	if (code != CF_EXIT_OK)
		return code;
	if (try_plan(a, c, &fail) < 0)
		return refuse(a, fail.text);
	if (a->dry_run) {
		puts("Nothing was changed (--dry-run).");
		return CF_EXIT_OK;
	}
	fflush(stdout);
	if (cf_change_apply(c, a->before, a->after, &fail) < 0)
		return refuse(a, fail.text);
	puts("Done.");
	return CF_EXIT_OK;
}

/* Resources that are hosts themselves: pacemaker_remote's, and guests. */
static bool has_remotes(const xmlNode *in)
{
	for (const xmlNode *n = in ? in->children : NULL; n; n = n->next)
		if (n->type == XML_ELEMENT_NODE &&
		    ((vt_xml_is(n, "primitive") &&
		      strcmp(vt_xml_attr(n, "provider"), "pacemaker") == 0 &&
		      strcmp(vt_xml_attr(n, "type"), "remote") == 0) ||
		     cf_pair_find(n, "meta_attributes", "remote-node") || has_remotes(n)))
			return true;
	return false;
}

/* A host of the cluster that has no part in the units: a third one, or one of pacemaker_remote. */
static bool has_other_nodes(const struct apply *a)
{
	const xmlNode *in = cf_section(a->before, "nodes");
	bool other = has_remotes(cf_section(a->before, "resources"));
	for (const xmlNode *n = in ? in->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "node") && vt_xml_attr(n, "uname")[0] &&
		    strcmp(vt_xml_attr(n, "uname"), a->m.site.host[0]) != 0 &&
		    strcmp(vt_xml_attr(n, "uname"), a->m.site.host[1]) != 0)
			other = true;
	return other;
}

static int change(struct apply *a)
{
	struct vt_fail fail = {0};
	struct cf_change c = {.dir = ""};
	a->wanted.others = has_other_nodes(a);
	a->wanted.twin = uses_twin(&a->cib);
	look_at_corosync(a);
	fflush(stdout);
	if (look_at_moves(a, &fail) < 0 || merge(a, &fail) < 0 || try_values(a, &fail) < 0)
		return refuse(a, fail.text);
	unsigned changes = show_difference(a);
	if (changes == 0)
		puts("Nothing to change.");
	else if (look_at_age(a, &fail) < 0)
		return refuse(a, fail.text);
	if (cf_change_begin(&c, a->before, a->after, &fail) < 0)
		return vt_command_error(a->cmd, CF_EXIT_BAD, "%s", fail.text);
	/* A unit file that has changed may have made unsafe what stays as it is. */
	int code = changes ? put_into_force(a, &c)
			   : look_at_sums(a, &c,
					  "with these unit files the cluster is unsafe (see the "
					  "errors of vmtwin-config check above)");
	cf_change_end(&c);
	return code;
}

static int apply(struct apply *a, int count, char **names)
{
	struct vt_fail fail = {0};
	if (a->site_only && count > 0)
		return vt_command_error(a->cmd, CF_EXIT_BAD, "give --site or units, not both");
	if (cf_select(&a->m, &a->wanted, a->site_conf, a->unit_dir, count, names, &fail) < 0)
		return vt_command_error(a->cmd, CF_EXIT_BAD, "%s", fail.text);
	if (a->site_only)
		memset(a->wanted.unit, 0, sizeof a->wanted.unit);
	a->before = cf_live_read(&fail);
	if (!a->before || cf_cib_read(&a->cib, a->before, "the live CIB", &fail) < 0) {
		xmlFreeDoc(a->before);
		return vt_command_error(a->cmd, CF_EXIT_BAD, "%s", fail.text);
	}
	int code = cf_live_schema(a->before, &fail) < 0 || look_at_fencing(a, &fail) < 0 ||
			   look_at_storage(a, &fail) < 0
		       ? refuse(a, fail.text)
		       : change(a);
	xmlFreeDoc(a->after);
	xmlFreeDoc(a->before);
	return code;
}

static int run_apply(const struct vt_command *cmd, int argc, char **argv)
{
	struct apply *a = calloc(1, sizeof *a);
	if (!a)
		return vt_command_error(cmd, CF_EXIT_BAD, "out of memory");
	a->cmd = cmd;
	a->unit_dir = VT_UNIT_DIR;
	a->corosync_conf = VT_COROSYNC_CONF;
	a->host_conf = VT_HOST_CONF;
	const struct vt_option_into options[] = {{"dry-run", NULL, &a->dry_run},
						 {"force", NULL, &a->force},
						 {"live", NULL, &a->live},
						 {"unit-dir", &a->unit_dir, NULL},
						 {"corosync-conf", &a->corosync_conf, NULL},
						 {"site", NULL, &a->site_only},
						 {"site-conf", &a->site_conf, NULL},
						 {"host-conf", &a->host_conf, NULL},
						 {0}};
	int c = vt_options(cmd, argc, argv, options);
	int code = c == VT_OPTION_HELP ? CF_EXIT_OK : CF_EXIT_BAD;
	if (c == VT_OPTION_END)
		code = apply(a, argc - optind, argv + optind);
	free(a);
	return code;
}

const struct vt_command cf_cmd_apply = {
    .name = "apply",
    .summary = "changes the running cluster to match the unit files",
    .help = help,
    .run = run_apply,
};
