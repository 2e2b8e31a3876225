// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin adopt: makes a unit of a VM that libvirt knows. */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/conf/unit_names.h"
#include "base/files/dir.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "base/files/replace.h"
#include "base/paths.h"
#include "commands/steps/adopt/plan.h"
#include "vm/unit/apparmor.h"
#include "commands/command.h"
#include "cluster/pacemaker/ask.h"
#include "mirror/store/metafile.h"

#define PORT_FIRST 7790
#define PORTS 1024 /* more than a host has units */

/* Takes the hosts from the options, or else from the cluster if it has exactly two nodes. */
static int find_hosts(struct adopt_options *a, struct vt_fail *fail)
{
	g_autofree struct pacemaker_state *crm = NULL;
	if (!a->hosts[0])
		crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, NULL);
	if (crm && crm->nodes == 2)
		snprintf(a->hosts, sizeof a->hosts, "%.255s %.255s", crm->node[0].name,
			 crm->node[1].name);
	for (char *at = a->hosts; (at = strchr(at, ',')) != NULL;)
		*at = ' ';
	if (!a->hosts[0])
		return vt_fail(fail, -EINVAL,
			       "the two hosts are not known, because Pacemaker does not report "
			       "exactly two; add --hosts A,B with the names that 'crm_node -l' "
			       "lists");
	return 0;
}

/* Returns the first port that no unit uses. */
static unsigned free_port(const char *unit_dir)
{
	bool used[PORTS] = {false};
	struct vt_unitconf conf;
	char **names = NULL;
	int count = vt_unit_files(unit_dir, &names);
	for (int i = 0; i < count; i++)
		if (vt_unitconf_load(&conf, unit_dir, names[i], NULL) == 0 &&
		    conf.port >= PORT_FIRST && conf.port < PORT_FIRST + PORTS)
			used[conf.port - PORT_FIRST] = true;
	if (count >= 0)
		vt_unit_files_free(names, count);
	unsigned first = 0;
	while (first < PORTS && used[first])
		first++;
	return PORT_FIRST + first;
}

static bool belongs_to_other(const struct adopt_options *options, const char *path)
{
	struct vt_unitconf conf;
	char **names = NULL;
	bool belongs = false;
	int count = vt_unit_files(options->unit_dir, &names);
	for (int i = 0; i < count && !belongs; i++)
		belongs = strcmp(names[i], options->unit) != 0 &&
			  vt_unitconf_load(&conf, options->unit_dir, names[i], NULL) == 0 &&
			  (strcmp(conf.directory, path) == 0 || strcmp(conf.store, path) == 0);
	if (count >= 0)
		vt_unit_files_free(names, count);
	return belongs;
}

int adopt_default_directory(const struct adopt_options *options, const char *parent,
			    char out[VT_PATH_MAX], struct vt_fail *fail)
{
	int len = snprintf(out, VT_PATH_MAX, "%s/%s", parent, options->unit);
	for (unsigned i = 2; len < VT_PATH_MAX && belongs_to_other(options, out); i++)
		len = snprintf(out, VT_PATH_MAX, "%s/%s-%u", parent, options->unit, i);
	if (len >= VT_PATH_MAX)
		return vt_fail(fail, -ENAMETOOLONG, "the path of its directory is too long");
	return 0;
}

int adopt_settings(struct vt_unitconf *conf, const struct adopt_options *options,
		   const char *directory, struct vt_fail *fail)
{
	char port[16], stores[DIR_PATH_MAX], store[VT_PATH_MAX];
	struct vt_unitconf_value values[6];
	struct vt_unitconf site;
	size_t n = 0;
	int rc = vt_unitconf_load_site(&site, VT_SITE_CONF, fail);
	if (rc < 0 && rc != -ENOENT)
		return rc;
	if (rc == 0 && site.fast)
		values[n++] = (struct vt_unitconf_value){"timing", "fast"};
	values[n++] = (struct vt_unitconf_value){"directory", directory};
	values[n++] = (struct vt_unitconf_value){"hosts", options->hosts};
	if (strcmp(options->domain, options->unit) != 0)
		values[n++] = (struct vt_unitconf_value){"domain", options->domain};
	snprintf(port, sizeof port, "%u", free_port(options->unit_dir));
	values[n++] = (struct vt_unitconf_value){"port", options->port ? options->port : port};
	rc = vt_unitconf_build(conf, options->unit, values, n, "options", fail);
	if (rc < 0 || !belongs_to_other(options, conf->store))
		return rc;
	dir_parent(stores, conf->store);
	rc = adopt_default_directory(options, stores, store, fail);
	if (rc < 0)
		return rc;
	values[n++] = (struct vt_unitconf_value){"store", store};
	return vt_unitconf_build(conf, options->unit, values, n, "options", fail);
}

static int fill_conf(struct adopt *a, const struct adopt_options *options, struct vt_fail *fail)
{
	char directory[VT_PATH_MAX];
	int rc = adopt_plan_directory(a, options, directory, fail);
	if (rc == 0)
		rc = adopt_settings(&a->job.conf, options, directory, fail);
	if (rc != 0)
		return rc;
	return create_check_others(&a->job, fail);
}

static int fill_host(struct adopt *a, const char *host, struct vt_fail *fail)
{
	const struct vt_unitconf *c = &a->job.conf;
	if (vt_unitconf_slot(c, host) < 0)
		return vt_fail(fail, -EINVAL,
			       "this host is called %s, which is neither %s nor %s; give --hosts "
			       "with the names that 'crm_node -l' lists, or add --host with this "
			       "host's name of the two",
			       host, c->hosts[0], c->hosts[1]);
	a->job.host = a->job.good_host = host;
	return 0;
}

static void print_next(const struct adopt *a, bool recovered)
{
	const struct vt_unitconf *c = &a->job.conf;
	struct vt_fail why = {};
	const char *other = vt_unitconf_peer(c, a->job.host);
	printf("%s is adopted%s as unit %s; from now on the cluster starts it\n", c->domain,
	       recovered ? " (by an earlier run that was interrupted afterwards)" : "", c->name);
	if (strcmp(a->job.unit_dir, VT_UNIT_DIR) == 0 &&
	    apparmor_allow(c->name, c->directory, &why) < 0)
		printf("  note: AppArmor may keep libvirt from reading this VM's snapshots: %s\n",
		       why.text);
	printf("  next: vmtwin protect %s\n", c->name);
	printf("  or by hand: on %s, type: %s", other,
	       VT_SHELL("vmtwin", "create", c->name, "--directory", c->directory, "--hosts",
			VT_WORD("%s,%s", c->hosts[0], c->hosts[1]), "--good-host", a->job.host,
			"--port", VT_WORD("%u", c->port)));
	if (strcmp(c->domain, c->name) != 0)
		printf(" %s", VT_SHELL("--domain", c->domain));
	printf("\n  then, on either host: vmtwin-config apply\n");
}

/* The unit exists already. Finishes its adoption if that was interrupted, and fails otherwise. */
static int go_on(struct adopt *a, const struct adopt_options *options, struct vt_fail *fail)
{
	int rc = vt_unitconf_load(&a->job.conf, a->job.unit_dir, options->unit, fail);
	if (rc < 0)
		return rc;
	if (adopt_plan_paths(a) < 0 || access(a->list, F_OK) != 0)
		return vt_fail(fail, -EEXIST,
			       "unit '%s' already exists on this host; to see it: vmtwin status %s",
			       options->unit, options->unit);
	if (options->dry_run)
		return vt_fail(fail, -EINPROGRESS,
			       "the adoption was interrupted; to finish it, run the same command "
			       "without --dry-run");
	/* no worker may serve the files meanwhile */
	struct metafile lock = {.fd = {-1, -1}, .lock_fd = -1};
	struct core_durable standing;
	int damaged;
	rc = fill_host(a, options->host, fail);
	if (rc == 0)
		rc = metafile_open(&lock, a->job.meta, &standing, &damaged, fail);
	if (rc == 0)
		rc = adopt_recover(a, fail);
	metafile_close(&lock);
	return rc;
}

/*
 * Undoes a killed run before a plan is made. It takes the lock only if there is something to undo,
 * because the other host may be creating a unit here at the same time.
 */
static int take_back(struct adopt *a, struct vt_fail *fail)
{
	if (access(a->list, F_OK) != 0 && access(a->scratch, F_OK) != 0)
		return 0;
	int lock = create_lock(&a->job, fail);
	if (lock < 0)
		return lock;
	int rc = adopt_recover(a, fail);
	close(lock);
	return rc;
}

static int begin(struct adopt *a, struct adopt_options *options, struct vt_fail *fail)
{
	int rc = find_hosts(options, fail);
	if (rc == 0)
		rc = fill_conf(a, options, fail);
	if (rc == 0)
		rc = fill_host(a, options->host, fail);
	if (rc == 0 && adopt_plan_paths(a) < 0)
		rc = vt_fail(fail, -ENAMETOOLONG, "the path %s is too long", a->job.conf.directory);
	if (rc == 0 && options->dry_run && !a->vm.only_planned && access(a->list, F_OK) == 0)
		rc = vt_fail(fail, -EINPROGRESS,
			     "an earlier run was interrupted; the same command without --dry-run "
			     "undoes it and starts again");
	if (rc == 0 && !options->dry_run)
		rc = adopt_recover(a, fail);
	else if (rc == 0 && options->takes_back)
		rc = take_back(a, fail);
	if (rc != 0)
		return rc;
	return adopt_plan(a, fail);
}

/* Saves the unit file and the new definition, so that the other host can check them. */
static int save_plan(const struct adopt *a, const char *directory, struct vt_fail *fail)
{
	int dir = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int rc;
	if (dir < 0) {
		rc = -errno;
	} else {
		rc = vt_replace_file(dir, "definition", a->xml, strlen(a->xml));
		close(dir);
	}
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write into %s: %s", directory, strerror(-rc));
	return vt_unitconf_save(&a->job.conf, NULL, directory, fail);
}

/* Returns what adopt_vm() returns. */
static int adopt(struct adopt *a, struct adopt_options *options, struct vt_fail *fail)
{
	int lock = -1;
	if (!options->dry_run) {
		lock = create_lock(&a->job, fail);
		if (lock < 0)
			return lock;
	}
	int rc = adopt_vm_open(&a->vm, VT_LIBVIRT_URI, options->domain, fail);
	bool exists = access(VT_UNIT_FILE(options->unit_dir, options->unit), F_OK) == 0;
	if (rc == 0 && exists)
		rc = go_on(a, options, fail);
	else if (rc == 0)
		rc = begin(a, options, fail);
	if (rc == 0)
		adopt_plan_print(a);
	if (rc == 0 && options->outline)
		adopt_plan_outline(a, options->outline);
	if (rc == 0 && options->plan_into)
		rc = save_plan(a, options->plan_into, fail);
	else if (rc == 0 && options->ahead)
		rc = adopt_copy_ahead(a, fail);
	else if (rc == 0 && options->dry_run)
		printf("nothing was changed (--dry-run)\n");
	else if (rc == 0)
		rc = adopt_make(a, fail);
	if (rc >= 0 && !options->dry_run)
		print_next(a, exists);
	if (lock >= 0)
		close(lock);
	return rc;
}

int adopt_vm(struct adopt_options *options, struct vt_fail *fail)
{
	g_autofree struct adopt *a = g_new0(struct adopt, 1);
	a->job = (struct create_job){.unit_dir = options->unit_dir, .good = true, .adopting = true};
	a->vm.only_planned = options->plan_into || options->ahead;
	a->copy_bases = options->copy_bases;
	options->dry_run |= a->vm.only_planned;
	umask(0022);
	int rc = adopt(a, options, fail);
	adopt_plan_free(a);
	return rc;
}

enum exit_code adopt_command(const struct vt_call *call)
{
	struct vt_fail fail = {};
	struct utsname names;
	uname(&names);
	const char *unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	const struct vt_unit_name unit = vt_unit_name_for(unit_dir, call->argument[0], NULL, NULL);
	struct adopt_options options = {.domain = call->argument[0],
					.unit = vt_value(call, "unit", unit.text),
					.directory = vt_value(call, "directory", NULL),
					.port = vt_value(call, "port", NULL),
					.host = vt_value(call, "host", names.nodename),
					.unit_dir = unit_dir,
					.plan_into = vt_value(call, "plan-into", NULL),
					.dry_run = vt_given(call, "dry-run"),
					.copy_bases = vt_given(call, "copy-bases"),
					.ahead =
					    vt_given(call, "ahead") && !vt_given(call, "dry-run")};
	snprintf(options.hosts, sizeof options.hosts, "%s", vt_value(call, "hosts", ""));
	if (!vt_unit_name_ok(options.unit))
		return vt_error(EX_BAD_USAGE,
				"'%s' can't be a unit's name (small letters, digits, '.', '_', "
				"'-'); give another with --unit; nothing was changed",
				options.unit);
	if (adopt_vm(&options, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s", options.domain, fail.text);
	return EX_DONE;
}

const char adopt_help[] =
    "Usage: vmtwin adopt VM [--dry-run] [--hosts A,B] [--directory DIR] [--unit NAME]\n"
    "                         [--port N] [--host NAME] [--copy-bases]\n\n"
    "On the host that has the VM, while it is shut down. Prints what it will do; moves the "
    "VM's images\n"
    "into a directory of their own, changes the definition, switches autostart off, makes "
    "the unit,\n"
    "and prints the command for the other host. If a step fails, the earlier ones are "
    "taken back.\n"
    "Interrupted, it can be repeated.\n\n"
    "  --dry-run         print the plan, change nothing\n"
    "  --hosts A,B       the two hosts' cluster node names (default: the cluster's, if it "
    "has two)\n"
    "  --directory DIR   the VM's directory (default: named after the unit, beside the "
    "first image)\n"
    "  --unit NAME       the unit's name (default: the VM's, in small letters)\n"
    "  --port N          TCP port of the mirror (default: the first free one from 7790)\n"
    "  --host NAME       which of the two this host is (default: its host name)\n"
    "  --copy-bases      copy the images outside of the directory that a disk is based on\n"
    "  --ahead           for vmtwin protect: only make those copies, also while the VM runs\n"
    "  --plan-into DIR   for vmtwin protect: like --dry-run, also while the VM runs; saves "
    "the\n"
    "                    unit file and the new definition in DIR\n"
    "  --unit-dir DIR    where unit files are (default: " VT_UNIT_DIR ")\n\n"
    "Exit codes: 0 adopted, 1 refused or failed, 64 usage.\n";
