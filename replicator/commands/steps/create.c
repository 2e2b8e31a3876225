// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin create: makes a unit of a VM's directory, on each host in turn. */
#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/conf/conffile.h"
#include "base/conf/secret.h"
#include "base/conf/trust.h"
#include "base/os/domain_files.h"
#include "base/files/read_file.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "commands/steps/create_define.h"
#include "vm/unit/apparmor.h"
#include "commands/command.h"
#include "vm/unit/create.h"
#include "vm/inventory/records.h"

struct args {
	char directory[DIR_PATH_MAX], hosts[2 * VT_HOST_NAME_MAX + 8], store[DIR_PATH_MAX];
	const char *good_host, *domain, *port, *host, *unit_dir, *from;
	bool dry_run;
};

/*
 * Copies a path without the trailing slashes that the shell's completion leaves. A value that has
 * to be truncated is still too long for a path.
 */
static void take_path(char *out, const char *value)
{
	size_t n = strnlen(value, DIR_PATH_MAX - 1);
	while (n > 1 && value[n - 1] == '/')
		n--;
	snprintf(out, DIR_PATH_MAX, "%.*s", (int)n, value);
}

static void take_hosts(struct args *a, const char *value)
{
	snprintf(a->hosts, sizeof a->hosts, "%s", value);
	for (char *at = a->hosts; (at = strchr(at, ',')) != NULL;)
		*at = ' ';
}

static void read_args(const struct vt_call *call, struct args *a)
{
	const char *directory = vt_value(call, "directory", "");
	const char *hosts = vt_value(call, "hosts", "");
	a->good_host = vt_value(call, "good-host", NULL);
	a->from = vt_value(call, "from", NULL);
	const char *store = vt_value(call, "store", "");
	a->domain = vt_value(call, "domain", NULL);
	a->port = vt_value(call, "port", NULL);
	a->host = vt_value(call, "host", NULL);
	a->unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	a->dry_run = vt_given(call, "dry-run");
	take_path(a->directory, directory);
	take_path(a->store, store);
	take_hosts(a, hosts);
}

/* Refuses settings that would do harm here, although only vmtwin-config reads them. */
static int inspect_setting(void *ctx, unsigned line, const char *key, const char *value,
			   struct vt_fail *fail)
{
	const char *path = ctx;
	char name[64];
	if (strcmp(key, "storage") == 0 && strcmp(value, "vmtwin") != 0)
		return vt_fail(fail, -EINVAL,
			       "%s:%u: storage = %.40s: vmtwin does not mirror such a unit, so "
			       "this command cannot create it; see vmtwin-config(8), DRBD",
			       path, line, value);
	if (strncmp(key, "fence", 5) != 0)
		return 0;
	for (const char *at = value; *at; at += strspn(at, " \t")) {
		size_t size = strcspn(at, " \t");
		snprintf(name, sizeof name, "%.*s", (int)strcspn(at, "= \t"), at);
		if (at[strcspn(at, "= \t")] == '=' && vt_is_secret(name))
			return vt_fail(fail, -EINVAL,
				       "%s:%u: %s contains a secret (%s), but every user of the "
				       "hosts can read unit files; write a script that prints the "
				       "secret, and set password_script=FILE instead",
				       path, line, key, name);
		at += size;
	}
	return 0;
}

/*
 * Reads the file of --from into text (VT_CONF_FILE_MAX bytes), which becomes the unit file. Both
 * hosts must get the same file, as they must otherwise get the same options.
 */
static int read_file(struct create_job *job, const struct args *a, const char *unit, char *text,
		     struct vt_fail *fail)
{
	char usual[DIR_PATH_MAX], parent[DIR_PATH_MAX];
	if (a->directory[0] || a->hosts[0] || a->store[0] || a->domain || a->port)
		return vt_fail(fail, -EINVAL,
			       "--from FILE replaces the options --directory, --hosts, --store, "
			       "--domain and --port; leave them out");
	if (!a->good_host)
		return vt_fail(fail, -EINVAL,
			       "--good-host is required, with the same value on both hosts");
	int rc = vt_read_file(a->from, text, VT_CONF_FILE_MAX, fail);
	if (rc == -ENOENT)
		return vt_fail(fail, rc, "%s does not exist", a->from);
	if (rc == 0)
		rc = vt_unitconf_parse(&job->conf, unit, text, a->from, fail);
	if (rc == 0)
		vt_unitconf_make_plain(text, text);
	if (rc == 0)
		rc = vt_unitconf_pairs(text, a->from, inspect_setting, (void *)(uintptr_t)a->from,
				       fail);
	if (rc < 0)
		return rc;
	dir_parent(parent, job->conf.directory);
	job->own_store =
	    snprintf(usual, sizeof usual, "%s/.vmtwin/%s", parent, unit) >= (int)sizeof usual ||
	    strcmp(job->conf.store, usual) != 0;
	job->unit_dir = a->unit_dir;
	job->text = text;
	return 0;
}

static int fill_conf(struct create_job *job, const struct args *a, const char *unit,
		     struct vt_fail *fail)
{
	struct vt_unitconf_value values[5];
	size_t n = 0;
	if (!a->directory[0] || !a->hosts[0] || !a->good_host)
		return vt_fail(fail, -EINVAL,
			       "--directory, --hosts and --good-host are required, with the same "
			       "values on both hosts; or --from FILE and --good-host");
	values[n++] = (struct vt_unitconf_value){"directory", a->directory};
	values[n++] = (struct vt_unitconf_value){"hosts", a->hosts};
	if (a->store[0])
		values[n++] = (struct vt_unitconf_value){"store", a->store};
	if (a->domain)
		values[n++] = (struct vt_unitconf_value){"domain", a->domain};
	if (a->port)
		values[n++] = (struct vt_unitconf_value){"port", a->port};
	job->own_store = a->store[0] != '\0';
	job->unit_dir = a->unit_dir;
	return vt_unitconf_build(&job->conf, unit, values, n, "options", fail);
}

static int fill_hosts(struct create_job *job, const struct args *a, const char *nodename,
		      struct vt_fail *fail)
{
	const struct vt_unitconf *c = &job->conf;
	assert(a->good_host); /* fill_conf() has refused its absence */
	job->host = a->host ? a->host : nodename;
	job->good_host = a->good_host;
	job->good = strcmp(job->host, job->good_host) == 0;
	if (vt_unitconf_slot(c, job->good_host) < 0)
		return vt_fail(fail, -EINVAL, "--good-host %s is neither %s nor %s", job->good_host,
			       c->hosts[0], c->hosts[1]);
	if (vt_unitconf_slot(c, job->host) < 0)
		return vt_fail(fail, -EINVAL,
			       "this host is called %s, which is neither %s nor %s; give --hosts "
			       "the names that `crm_node -l` lists, or name this host with --host",
			       job->host, c->hosts[0], c->hosts[1]);
	return 0;
}

/*
 * Returns true if the definition is where Pacemaker's agent finds it by default, after offering to
 * save it there. `doubt` gets the reason if the agent would not start the VM from it.
 */
static bool has_definition(const struct create_job *job, struct vt_fail *doubt)
{
	char path[DIR_PATH_MAX + sizeof job->conf.domain + 8];
	snprintf(path, sizeof path, "%s/%s.xml", job->data, job->conf.domain);
	if (access(path, F_OK) != 0 && !create_offer_definition(job, path))
		return false;
	int fd = vt_trust_open(path, doubt, NULL);
	if (fd >= 0)
		close(fd);
	return true;
}

/*
 * Returns true if the directory admits anybody but root. That may be meant for QEMU's user, through
 * its group or an ACL.
 */
static bool lets_some_in(const char *path, const struct stat *st)
{
	return (st->st_mode & S_IXOTH) || (st->st_uid != 0 && (st->st_mode & S_IXUSR)) ||
	       (st->st_gid != 0 && (st->st_mode & S_IXGRP)) ||
	       getxattr(path, "system.posix_acl_access", NULL, 0) > 0;
}

/*
 * A umask of 077 leaves directories above the VM's that only root can pass. libvirt does not change
 * them.
 */
static void warn_of_closed_directories(const char *directory)
{
	char path[DIR_PATH_MAX], next[DIR_PATH_MAX];
	struct stat st;
	for (dir_parent(path, directory); strcmp(path, "/") != 0;
	     snprintf(path, sizeof path, "%s", next)) {
		if (stat(path, &st) == 0 && !lets_some_in(path, &st))
			printf("  note: only root can enter %s, so QEMU cannot open the VM's disks "
			       "and the VM cannot start; run `%s`\n",
			       path, VT_SHELL("chmod", "o+x", path));
		dir_parent(next, path);
	}
}

static void print_done(const struct create_job *job, bool immutable)
{
	const struct vt_unitconf *c = &job->conf;
	const char *other = vt_unitconf_peer(c, job->host);
	struct vt_fail doubt;
	printf("unit %s was created on %s%s\n", c->name, job->host,
	       job->resumed ? " (an interrupted run was continued)" : "");
	if (job->good)
		printf("  the VM's files are now in %s; %s is empty until Pacemaker starts the "
		       "unit\n",
		       job->data, c->directory);
	else
		printf("  %s is empty until the files are copied from %s\n", c->directory,
		       job->good_host);
	if (job->mode)
		printf("  the directory now belongs to root and has mode %04o, because VMs are "
		       "started only from such a directory; the owners of its files are "
		       "unchanged\n",
		       (unsigned)job->mode);
	warn_of_closed_directories(c->directory);
	if (!immutable)
		printf("  note: this file system cannot protect the empty directory %s from "
		       "writes; do not put files there\n",
		       c->directory);
	if (job->tree.link[0])
		printf("  note: %s is a symbolic link that leads out of the directory; the file "
		       "that it points to is not mirrored\n",
		       job->tree.link);
	if (job->good && !has_definition(job, &doubt))
		printf("  note: there is no %s.xml among the files; the VM is started from this "
		       "file, so save its definition now: `%s`\n",
		       c->domain,
		       VT_SHELL("virsh", "dumpxml", VT_DOMAIN_HERE(c->domain), "--inactive",
				"--security-info", VT_PIPE, "install", "-m", "600", "/dev/stdin",
				VT_WORD("%s/%s.xml", job->data, c->domain)));
	else if (job->good && doubt.code != 0)
		printf("  note: the VM cannot be started yet: %s; before you run this, check that "
		       "nobody has changed the definition\n",
		       doubt.text);
	printf("  next: `vmtwin protect %s` does the rest, also on %s if that lacks the unit\n",
	       c->name, other);
}

/* A failure here only causes a note, because the unit exists already. */
static void allow_libvirt(const struct create_job *job)
{
	struct vt_fail why = {};
	if (strcmp(job->unit_dir, VT_UNIT_DIR) == 0 &&
	    apparmor_allow(job->conf.name, job->conf.directory, &why) < 0)
		printf("  note: AppArmor may deny libvirt access to this VM's snapshots: %s\n",
		       why.text);
}

static int create(struct create_job *job, struct vt_fail *fail)
{
	bool immutable;
	int rc = create_check(job, fail);
	if (rc < 0)
		return rc;
	int lock = create_lock(job, fail);
	if (lock < 0)
		return lock;
	rc = create_check(job, fail); /* again, now that nobody else changes units */
	if (rc == 0)		      /* that of an earlier unit has not followed the VM since */
		unlink(VT_WORD("%s/" RECORDS_INVENTORY, job->conf.directory));
	if (rc == 0)
		rc = create_make(job, &immutable, fail);
	if (rc == 0) {
		print_done(job, immutable);
		allow_libvirt(job);
	}
	close(lock);
	return rc;
}

enum exit_code create_command(const struct vt_call *call)
{
	struct args a = {};
	struct create_job job = {};
	struct vt_fail fail = {};
	static char text[VT_CONF_FILE_MAX];
	struct utsname names;
	read_args(call, &a);
	const char *unit = call->argument[0];
	uname(&names);
	int filled;
	if (a.from)
		filled = read_file(&job, &a, unit, text, &fail);
	else
		filled = fill_conf(&job, &a, unit, &fail);
	if (filled < 0 || fill_hosts(&job, &a, names.nodename, &fail) < 0)
		return vt_error(EX_BAD_USAGE, "%s; nothing was changed", fail.text);
	umask(0022);
	int rc;
	if (a.dry_run)
		rc = create_check(&job, &fail);
	else
		rc = create(&job, &fail);
	if (rc == 0 && a.dry_run)
		printf("unit %s can be created on %s; nothing was changed (--dry-run)\n", unit,
		       job.host);
	tree_free(&job.tree);
	if (rc < 0)
		return vt_error(EX_FAILED, "%s: %s", unit, fail.text);
	return EX_DONE;
}

const char create_help[] =
    "Usage: vmtwin create UNIT --directory DIR --hosts A,B --good-host A\n"
    "                          [--store DIR] [--domain NAME] [--port N] [--host NAME]\n"
    "       vmtwin create UNIT --from FILE --good-host A [--host NAME]\n\n"
    "A single step of 'vmtwin protect'. It makes a unit from a VM's directory.\n"
    "To make a VM, use 'vmtwin new'.\n\n"
    "Shut the VM down, then run the same command on both hosts. On the good host the VM's\n"
    "directory is renamed into the store, and nothing is copied. On the other host the\n"
    "directory must be empty or absent. If the command was interrupted, run it again.\n\n"
    "  --from FILE       a unit file, see vmtwin-unit(5); it replaces the options below,\n"
    "                    except --good-host and --host\n"
    "  --directory DIR   the VM's directory, with its disk images and its definition\n"
    "                    DOMAIN.xml\n"
    "  --hosts A,B       the cluster node names of the two hosts\n"
    "  --good-host A     the host whose files become the unit's\n"
    "  --store DIR       where the files are really stored (default: .vmtwin/UNIT beside\n"
    "                    DIR)\n"
    "  --domain NAME     the libvirt domain (default: UNIT)\n"
    "  --port N          TCP port of the mirror; each unit needs its own (default: 7790)\n"
    "  --host NAME       the name of this host, one of the two (default: its host name)\n"
    "  --dry-run         only check whether the unit can be created\n"
    "  --unit-dir DIR    directory of the unit files (default: " VT_UNIT_DIR ")\n\n"
    "Exit codes: 0 created, 1 refused or failed, 64 wrong usage.\n";
