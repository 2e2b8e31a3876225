// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/change/apply.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/conf/conffile.h"
#include "base/conf/digest.h"
#include "base/files/read_file.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "crm-config/site/change/files.h"
#include "crm-config/site/change/live.h"
#include "crm-config/site/change/precheck.h"
#include "crm-config/plan/cib/applied.h"
#include "crm-config/plan/cib/bind.h"
#include "crm-config/plan/cib/element.h"
#include "crm-config/plan/cib/fall_back.h"
#include "crm-config/plan/cib/merge.h"
#include "crm-config/plan/cib/nvset.h"
#include "crm-config/plan/cib/outage.h"
#include "crm-config/plan/cib/owned.h"
#include "crm-config/plan/cib/read.h"
#include "crm-config/plan/cib/selection.h"
#include "vm/files/auto.h"

struct apply {
	struct config_apply *job;
	struct config_files files;
	struct vt_fail unread; /* why `files` could not be read */
	struct config_model m;
	struct config_wanted wanted;
	struct vt_cluster_timing timing; /* of corosync */
	xmlDoc *before, *after;
	struct config_cib cib, cib_after;
	struct findings findings;
	char text[VT_CONF_FILE_MAX];
};

/* ---- what is wanted -------------------------------------------------------------------------- */

static bool uses_twin(const struct config_cib *cib)
{
	for (unsigned i = 0; i < cib->devices; i++)
		if (cib->device[i].vmtwin)
			return true;
	return false;
}

/* Fencing that somebody else has configured is kept. check_new_cib() checks it later. */
static int check_fencing(struct apply *a, struct vt_fail *fail)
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
	if ((!a->wanted.site && !drbd) || config_model_check_fencing(&a->m, fail) == 0)
		return 0;
	bool has_power_device = false;
	for (int l = 0; l < CONFIG_FENCE_LEVELS; l++)
		for (int h = 0; h < CONFIG_HOSTS; h++)
			has_power_device |= a->m.site.power[l][h].agent[0] != '\0';
	if (drbd || has_power_device || config_model_uses_fence_vmtwin(&a->m) ||
	    a->cib.devices == 0)
		return -EPERM;
	fprintf(a->job->out,
		"The unit files do not contain any fencing: the configured fence devices stay "
		"unchanged.\n");
	a->wanted.site = false;
	return 0;
}

/* Refuses to change a unit's storage between the mirror and DRBD while it is in the cluster. */
static int check_storage(const struct apply *a, struct vt_fail *fail)
{
	char id[VT_UNIT_NAME_MAX + 32];
	for (unsigned i = 0; i < a->m.units; i++) {
		const struct config_unit *u = &a->m.unit[i];
		snprintf(id, sizeof id, "%s-%s-clone", u->conf.name,
			 u->conf.drbd ? "mirror" : "drbd");
		if (a->wanted.unit[i] &&
		    config_child_of_id(config_section(a->before, "resources"), "clone", id))
			return vt_fail(fail, -EEXIST,
				       "unit %s is in the cluster with another storage (%s); "
				       "remove it first: vmtwin-config remove %s",
				       u->conf.name, id, u->conf.name);
	}
	return 0;
}

/* Uses corosync's actual times. If its file is unreadable, check_new_cib() reports that. */
static void take_corosync_timing(struct apply *a)
{
	if (a->unread.code)
		return;
	a->timing = config_corosync_timing(&a->files.corosync);
	a->wanted.timing = &a->timing;
	struct vt_unitconf pair = {};
	memcpy(pair.hosts, a->m.site.host, sizeof pair.hosts);
	const struct config_facts facts = {.corosync = &a->files.corosync,
					   .cib = &a->cib,
					   .unit = &pair,
					   .units = 1};
	a->wanted.delay_s = config_missing_delay_s(&facts);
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
	return config_colocate_with_copies(a->after, copies, fail);
}

/* A VM stays as it is configured, unless --live is given. */
static void choose_live_moves(struct apply *a)
{
	const xmlNode *resources = config_section(a->before, "resources");
	for (unsigned i = 0; i < a->m.units; i++) {
		const struct vt_unitconf *u = &a->m.unit[i].conf;
		const xmlNode *vm = config_resource_of_id(resources, u->name);
		if (a->wanted.unit[i] && !u->drbd && vm && !config_may_migrate(vm))
			a->wanted.restarts[i] = !a->job->live;
	}
	a->wanted.one_move = !config_pair_find(config_section(a->before, "crm_config"),
					       "cluster_property_set", "migration-limit");
}

/* Returns true if a resource is itself a node: a remote or a guest node of pacemaker_remote. */
static bool has_remotes(const xmlNode *in)
{
	for (const xmlNode *n = in ? in->children : NULL; n; n = n->next)
		if (n->type == XML_ELEMENT_NODE &&
		    ((vt_xml_is(n, "primitive") &&
		      strcmp(vt_xml_attr(n, "provider"), "pacemaker") == 0 &&
		      strcmp(vt_xml_attr(n, "type"), "remote") == 0) ||
		     config_pair_find(n, "meta_attributes", "remote-node") || has_remotes(n)))
			return true;
	return false;
}

/* Returns true if the cluster has a node besides the units' two hosts, even a remote one. */
static bool has_other_nodes(const struct apply *a)
{
	const xmlNode *in = config_section(a->before, "nodes");
	bool other = has_remotes(config_section(a->before, "resources"));
	for (const xmlNode *n = in ? in->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "node") && vt_xml_attr(n, "uname")[0] &&
		    strcmp(vt_xml_attr(n, "uname"), a->m.site.host[0]) != 0 &&
		    strcmp(vt_xml_attr(n, "uname"), a->m.site.host[1]) != 0)
			other = true;
	return other;
}

/* Returns true if the cluster is to pause guests during an outage. */
static bool pauses(const struct apply *a)
{
	const struct config_site *site = &a->m.site;
	if (!site->has_file || !config_model_uses_fence_vmtwin(&a->m) || a->wanted.others ||
	    config_outage_obstacle(&a->cib, &a->files.host))
		return false;
	return a->wanted.site || config_freezes(&a->cib);
}

static int merge(struct apply *a, struct vt_fail *fail)
{
	struct config_owned owned;
	for (unsigned i = 0; i < a->m.units; i++)
		a->wanted.there[i] = config_resource_of_id(config_section(a->before, "resources"),
							   a->m.unit[i].conf.name);
	g_autoptr(xmlDoc) wanted = config_cib_build(&a->m, &a->wanted);
	for (unsigned i = 0; wanted && a->job->stays_off && i < a->m.units; i++)
		if (a->wanted.unit[i] && !a->wanted.there[i])
			element_pair(config_resource_of_id(config_section(wanted, "resources"),
							   a->m.unit[i].conf.name),
				     "meta_attributes", "target-role", "Stopped");
	int rc = 0;
	if (!config_owned_init(&owned, a->m.units) || !wanted)
		rc = vt_fail(fail, -ENOMEM, "out of memory");
	for (unsigned i = 0; i < a->m.units && rc == 0; i++)
		if (a->wanted.unit[i])
			rc = config_owned_add(&owned, a->before, a->m.unit[i].conf.name,
					      a->m.unit[i].ping[0] != '\0', fail);
	if (rc == 0)
		a->after = xmlCopyDoc(a->before, 1);
	if (rc == 0 && !a->after)
		rc = vt_fail(fail, -ENOMEM, "out of memory");
	if (rc == 0)
		rc = config_merge(a->after, wanted, owned.id, fail);
	if (rc == 0 && a->wanted.site)
		rc = config_configure_fallback_fencing(a->after, &a->m, fail);
	if (rc == 0)
		rc = follow(a, fail);
	if (rc == 0) {
		config_outage_configure(a->after, &a->m, &a->wanted);
		config_keep_disarmed(a->before, a->after);
		config_print_rule_conflicts(a->job->errors, a->after, wanted);
	}
	config_owned_free(&owned);
	return rc;
}

/* ---- whether it is safe ---------------------------------------------------------------------- */

/* Runs the cluster checks of `vmtwin check` on the new configuration. */
static enum exit_code check_new_cib(struct apply *a, const char *verdict, struct vt_fail *fail)
{
	struct findings *found = &a->findings;
	if (a->unread.code ||
	    config_cib_read(&a->cib_after, a->after, "the new CIB", &a->unread) < 0) {
		vt_fail(fail, a->unread.code, "the times can't be checked: %s", a->unread.text);
		return EX_BAD_INPUT;
	}
	config_files_check(&a->files, &a->cib_after, found);
	for (unsigned i = 0; i < found->count; i++)
		if (found->list[i].severity == (found->errors ? FINDING_ERROR : FINDING_WARNING))
			fprintf(a->job->errors, "%-8s %s\n", found->errors ? "error" : "warning",
				found->list[i].text);
	if (found->errors == 0)
		return EX_DONE;
	vt_fail(fail, -EPERM, "%s (see the errors above)", verdict);
	return EX_FAILED;
}

/* `store` is left out of the hash, because it may differ between the hosts. */
static int write_pair(void *ctx, [[maybe_unused]] unsigned line, const char *key, const char *value,
		      struct vt_fail *)
{
	if (strcmp(key, "store") != 0)
		g_string_append_printf(ctx, "%s=%s\n", key, value);
	return 0;
}

/*
 * Describes the unit's file on this host. Returns 0, or a negative errno with the reason in fail.
 */
static int inspect_unit_file(struct apply *a, const char *unit, struct config_applied *file,
			     struct vt_fail *fail)
{
	char hash[VT_HASH_MAX];
	struct stat st;
	*file = (struct config_applied){};
	gethostname(file->host, sizeof file->host - 1);
	const char *path = VT_UNIT_FILE(a->files.unit_dir, unit);
	if (stat(path, &st) != 0)
		return vt_fail(fail, -errno, "cannot read %s: %s", path, strerror(errno));
	file->at = st.st_mtime;
	int rc = vt_read_file(path, a->text, sizeof a->text, fail);
	if (rc != 0)
		return rc;
	g_autoptr(GString) pairs = g_string_new("");
	rc = vt_unitconf_pairs(a->text, path, write_pair, pairs, fail);
	if (rc != 0)
		return rc;
	vt_digest_text(pairs->str, hash);
	snprintf(file->hash, sizeof file->hash, "%.8s", hash);
	return 0;
}

/*
 * Refuses a unit file that would undo what the other host has applied, and records the files so
 * that the other host can make the same check.
 */
static int check_and_record_files(struct apply *a, struct vt_fail *fail)
{
	int rc = 0;
	for (unsigned i = 0; i < a->m.units && rc == 0; i++) {
		const char *unit = a->m.unit[i].conf.name;
		struct config_applied file;
		if (!a->wanted.unit[i])
			continue;
		rc = inspect_unit_file(a, unit, &file, fail);
		if (rc == 0 && !a->job->force)
			rc = config_applied_check(a->before, unit, &file, fail);
		file.at = time(NULL);
		if (rc == 0)
			config_applied_record(a->after, unit, &file);
	}
	return rc;
}

static bool ping_is_in_force(const struct apply *a, const struct config_unit *u)
{
	char id[VT_UNIT_NAME_MAX + 16];
	snprintf(id, sizeof id, CONFIG_PING, u->conf.name);
	const xmlNode *ping = config_find_id(config_section(a->before, "resources"), id);
	return strcmp(config_pair_value(ping, "instance_attributes", "host_list"), u->ping) == 0;
}

/* If vmtwind.conf is unreadable, check_new_cib() reports that. */
static int try_values(const struct apply *a, struct vt_fail *fail)
{
	int rc = 0;
	for (unsigned i = 0; i < a->m.units && rc == 0; i++)
		if (a->wanted.unit[i])
			rc = config_try_ping(&a->m.site, &a->files.corosync, &a->m.unit[i],
					     ping_is_in_force(a, &a->m.unit[i]), a->job->errors,
					     fail);
	bool twin = a->wanted.twin || (a->wanted.site && config_model_uses_fence_vmtwin(&a->m));
	if (rc == 0 && twin && !a->unread.code)
		rc = config_try_witnesses(&a->files.host.witness, a->files.host_path,
					  a->wanted.twin, a->job->errors, fail);
	return rc;
}

static void show_plan(FILE *out, const struct forecast *plan)
{
	fprintf(out, "Pacemaker will do this:\n%s", plan->actions ? "" : "  nothing\n");
	for (const struct forecast_action *a = plan->action; a < plan->action + plan->actions;
	     a++) {
		fprintf(out, "  * %c%-9s %s", toupper((unsigned char)a->word[0]),
			a->word[0] ? a->word + 1 : "", a->subject);
		if (a->host[0])
			fprintf(out, " ( %s%s%s )", a->host, a->to[0] ? " -> " : "", a->to);
		fprintf(out, "%s%s%s\n", a->reason[0] ? "  due to " : "", a->reason,
			a->blocked ? " (blocked)" : "");
	}
	fflush(out);
}

/*
 * Returns the first VM that the change leaves off, or NULL. present is the plan without the change,
 * or NULL.
 */
static const char *find_stopped(const struct apply *a, const struct forecast *present)
{
	for (unsigned i = 0; i < a->m.units; i++) {
		const char *vm = a->m.unit[i].conf.name;
		if (forecast_has(a->job->plan, FORECAST_STOP, vm) &&
		    !(present && forecast_has(present, FORECAST_STOP, vm)))
			return vm;
	}
	return NULL;
}

/*
 * The present plan can only excuse a stop, so a change that repairs a configuration without a plan
 * is accepted.
 */
static int try_plan(const struct apply *a, struct vt_fail *fail)
{
	a->job->plan = forecast_of(a->after, fail);
	if (!a->job->plan)
		return -EIO;
	show_plan(a->job->out, a->job->plan);
	if (!find_stopped(a, NULL))
		return 0;
	g_autofree struct forecast *present = forecast_of(a->before, fail);
	if (!present)
		return -EIO;
	const char *vm = find_stopped(a, present);
	if (!vm)
		return 0;
	return vt_fail(fail, -EPERM,
		       "with these changes Pacemaker would stop the VM %s and start it nowhere; "
		       "correct the unit's file, or, if the VM may be off, first run `pcs resource "
		       "disable %s`",
		       vm, vm);
}

/* ---- all of it ------------------------------------------------------------------------------- */

static enum exit_code put_into_force(struct apply *a, struct vt_fail *fail)
{
	struct config_apply *job = a->job;
	if (check_and_record_files(a, fail) < 0 ||
	    config_live_verify(a->after, job->errors, fail) < 0)
		return EX_FAILED;
	enum exit_code code = check_new_cib(a, "this configuration would be unsafe", fail);
	if (code != EX_DONE)
		return code;
	if (try_plan(a, fail) < 0 ||
	    (!job->dry_run && config_live_change(a->before, a->after, &job->changed, fail) < 0))
		return EX_FAILED;
	fputs(job->dry_run ? "Nothing was changed (--dry-run).\n" : "Done.\n", job->out);
	return EX_DONE;
}

static enum exit_code change(struct apply *a, struct vt_fail *fail)
{
	if (config_live_check_schema(a->before, fail) < 0 || check_fencing(a, fail) < 0 ||
	    check_storage(a, fail) < 0)
		return EX_FAILED;
	a->wanted.others = has_other_nodes(a);
	a->wanted.twin = uses_twin(&a->cib);
	a->wanted.pauses = pauses(a);
	take_corosync_timing(a);
	fflush(a->job->out);
	choose_live_moves(a);
	if (merge(a, fail) < 0 || try_values(a, fail) < 0)
		return EX_FAILED;
	if (config_live_show(a->job->out, a->before, a->after) > 0)
		return put_into_force(a, fail);
	fputs("Nothing to change.\n", a->job->out);
	fflush(a->job->out);
	/* A changed unit file may make the cluster unsafe although the CIB stays the same. */
	return check_new_cib(a, "with these unit files the cluster is unsafe", fail);
}

static int read_all(struct apply *a, struct vt_fail *fail)
{
	const struct config_apply *job = a->job;
	struct config_files *files = &a->files;
	int count = 0;
	while (job->units && job->units[count])
		count++;
	files->unit_dir = job->unit_dir ? job->unit_dir : VT_UNIT_DIR;
	files->site_path = config_site_path(job->site_conf, files->unit_dir);
	files->corosync_path = job->corosync_conf ? job->corosync_conf : VT_COROSYNC_CONF;
	files->host_path = job->host_conf ? job->host_conf : VT_HOST_CONF;
	int rc = config_select(&a->m, &a->wanted, files->site_path, files->unit_dir, count,
			       (char *const *)job->units, fail);
	if (rc < 0)
		return rc;
	if (job->site_only)
		memset(a->wanted.unit, 0, sizeof a->wanted.unit);
	a->unread.code = config_files_read(files, 0, NULL, &a->unread);
	a->before = config_live_read(fail);
	if (!a->before)
		return -EIO;
	return config_cib_read(&a->cib, a->before, "the live CIB", fail);
}

enum exit_code config_apply(struct config_apply *job, struct vt_fail *fail)
{
	g_autofree struct apply *a = g_new0(struct apply, 1);
	job->changed = false;
	job->plan = NULL;
	a->job = job;
	enum exit_code code = EX_BAD_INPUT;
	if (read_all(a, fail) >= 0)
		code = change(a, fail);
	fflush(job->out);
	xmlFreeDoc(a->after);
	xmlFreeDoc(a->before);
	return code;
}
