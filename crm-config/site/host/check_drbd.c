// SPDX-License-Identifier: GPL-2.0-or-later
/* Evaluates the facts about DRBD, if a unit uses it. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/paths.h"
#include "crm-config/plan/emit/emit.h"
#include "crm-config/site/host/parts.h"

#define MIB (1024 * 1024)

bool host_has_mirror(const struct config_facts *f)
{
	for (unsigned i = 0; i < host_units(f); i++)
		if (!f->unit[i].drbd)
			return true;
	return f->named == 0;
}

bool host_has_drbd(const struct config_facts *f)
{
	for (unsigned i = 0; i < host_units(f); i++)
		if (f->unit[i].drbd)
			return true;
	return false;
}

const struct config_unit *host_model_unit(const struct config_facts *f, unsigned number)
{
	for (unsigned i = 0; f->model && i < f->model->units; i++)
		if (strcmp(f->model->unit[i].conf.name, f->unit[number].name) == 0)
			return &f->model->unit[i];
	return NULL;
}

const char *host_definition(const struct vt_unitconf *u, char out[HOST_DEFINITION_MAX])
{
	if (u->drbd)
		snprintf(out, HOST_DEFINITION_MAX, VT_DOMAIN_DIR "/%s.xml", u->name);
	else
		snprintf(out, HOST_DEFINITION_MAX, "%s/%s.xml", u->directory, u->domain);
	return out;
}

/* ---- the host's ------------------------------------------------------------------------------ */

/* Returns this host's module, or CONFIG_DRBD_BY_RINGS if it has no known one. */
static enum config_drbd module_here(const struct host_audit *j)
{
	const char *version = j->host->own.version[HOST_DRBD];
	if (!version[0] || strcmp(version, "none") == 0 || !host_version_at_least(version, 8, 4))
		return CONFIG_DRBD_BY_RINGS;
	return host_version_at_least(version, 9, 0) ? CONFIG_DRBD_9 : CONFIG_DRBD_8_4;
}

static const char *module_name(enum config_drbd module)
{
	return module == CONFIG_DRBD_9 ? "9" : "8.4";
}

static void check_module(const struct host_audit *j)
{
	const char *version = j->host->own.version[HOST_DRBD];
	const struct config_model *m = j->f->model;
	enum config_drbd here = module_here(j);
	if (strcmp(version, "none") == 0)
		report_finding(j->out, FINDING_ERROR,
			       "DRBD's module: the running kernel does not have it; boot a kernel "
			       "that does (Debian's has 8.4), or install LINBIT's 9");
	else if (version[0] && here == CONFIG_DRBD_BY_RINGS)
		report_finding(j->out, FINDING_ERROR,
			       "DRBD's module = %s, at least 8.4 is needed; boot a newer kernel",
			       version);
	else if (here == CONFIG_DRBD_8_4 && m && m->site.rings > 1)
		report_finding(j->out, FINDING_WARNING,
			       "DRBD's module = %s supports one address per host: if ring0 fails, "
			       "the units on it are not replicated, although there are %u rings; "
			       "LINBIT's module 9 uses all of them",
			       version, m->site.rings);
	else if (version[0])
		report_finding(j->out, FINDING_OK, "DRBD's module = %s", version);
}

/* Returns false if drbd-utils are not installed. */
static bool check_utils(const struct host_audit *j)
{
	const char *version = j->host->own.version[HOST_DRBD_UTILS];
	if (!version[0])
		report_finding(j->out, FINDING_ERROR,
			       "drbd-utils are not installed on this host (drbdadm does not "
			       "answer); `%s`",
			       VT_INSTALL("drbd-utils"));
	else if (j->host->drbd.agent == TRISTATE_NO)
		report_finding(j->out, FINDING_ERROR,
			       "drbd-utils %s: their agent ocf:linbit:drbd is not in "
			       "/usr/lib/ocf/resource.d; `%s`",
			       version, VT_REINSTALL("drbd-utils"));
	else
		report_finding(j->out, FINDING_OK, "drbd-utils %s, with the agent ocf:linbit:drbd",
			       version);
	return version[0] != '\0';
}

static bool check_uname(const struct host_audit *j)
{
	const char *own = j->host->own.host, *name = j->host->drbd.uname;
	if (!own[0] || !name[0] || strcmp(own, name) == 0)
		return true;
	report_finding(j->out, FINDING_ERROR,
		       "`uname -n` = %s, but the cluster calls this host %s: drbdadm does not find "
		       "this name in its files; `hostnamectl set-hostname %s`",
		       name, own, own);
	return false;
}

/* ---- a unit's file --------------------------------------------------------------------------- */

static void hash_of(const struct host_audit *j, const struct config_unit *u,
		    enum config_drbd module, char out[VT_HASH_MAX])
{
	char *text = NULL;
	size_t size = 0;
	FILE *to = open_memstream(&text, &size);
	out[0] = '\0';
	if (!to)
		return;
	config_emit_drbd(to, &j->f->model->site, u, module);
	if (fclose(to) == 0)
		vt_digest_text(text, out);
	free(text);
}

/* Returns the module for which the unit's .res file is correct, or CONFIG_DRBD_BY_RINGS if none. */
static enum config_drbd file_is_for(const struct host_audit *j, const struct config_unit *u,
				    const struct host_volume *v)
{
	char hash[VT_HASH_MAX];
	for (int m = CONFIG_DRBD_8_4; m <= CONFIG_DRBD_9; m++) {
		hash_of(j, u, m, hash);
		if (hash[0] && strcmp(hash, v->res) == 0)
			return m;
	}
	return CONFIG_DRBD_BY_RINGS;
}

static void check_file(const struct host_audit *j, const struct config_unit *u,
		       const struct host_volume *v, bool named)
{
	const char *name = u->conf.name;
	enum config_drbd here = module_here(j), is = file_is_for(j, u, v),
			 wanted = config_drbd_module(&j->f->model->site, here);
	char make[2 * VT_UNIT_NAME_MAX + 100], what[VT_UNIT_NAME_MAX + 32];
	snprintf(what, sizeof what, "/etc/drbd.d/%s.res", name);
	snprintf(make, sizeof make, "`vmtwin-config generate drbd --drbd %s %s >%s`",
		 module_name(wanted), name, what);
	if (v->res_error)
		report_finding(j->out, FINDING_ERROR, "%s: %s; %s", what, strerror(v->res_error),
			       make);
	else if (is == CONFIG_DRBD_BY_RINGS)
		report_finding(j->out, FINDING_ERROR,
			       "%s does not match the units' files, neither for module 8.4 nor for "
			       "9: fencing or addresses may be missing; %s, and if it is running, "
			       "`drbdadm adjust %s`, on both hosts",
			       what, make, name);
	else if (here != CONFIG_DRBD_BY_RINGS && is != here)
		report_finding(j->out, FINDING_ERROR,
			       "%s is for DRBD's module %s, but the module here is %s, which "
			       "refuses it; %s",
			       what, module_name(is), j->host->own.version[HOST_DRBD], make);
	else if (v->refused[0] && named && here != CONFIG_DRBD_BY_RINGS)
		report_finding(j->out, FINDING_ERROR,
			       "%s: drbdadm refuses it, or a file beside it: %s; correct that, "
			       "then `drbdadm dump %s`",
			       what, v->refused, name);
	else
		report_finding(j->out, FINDING_OK,
			       "%s matches the units' files, for DRBD's module %s", what,
			       module_name(is));
	if (is != CONFIG_DRBD_BY_RINGS && j->host->drbd.scripts[is] == TRISTATE_NO)
		report_finding(j->out, FINDING_ERROR,
			       "%s: its handlers %s and %s are not both there and executable: I/O "
			       "would wait for ever when the other host is lost; `%s`",
			       what, config_drbd_script(is, false), config_drbd_script(is, true),
			       VT_REINSTALL("drbd-utils"));
}

static void check_boot(const struct host_audit *j, const struct vt_unitconf *u,
		       const struct host_volume *v)
{
	if (v->boot == TRISTATE_YES)
		report_finding(j->out, FINDING_WARNING,
			       "service drbd@%s is started at boot, but Pacemaker starts DRBD; "
			       "`systemctl disable drbd@%s.service drbd@%s.target`",
			       u->name, u->name, u->name);
}

/* ---- its volume ------------------------------------------------------------------------------ */

static const struct host_resource *resource_of(const struct host_audit *j, const char *name)
{
	for (unsigned i = 0; i < j->host->drbd.resources; i++)
		if (strcmp(j->host->drbd.resource[i].name, name) == 0)
			return &j->host->drbd.resource[i];
	return NULL;
}

/* Checks the metadata of a volume whose resource does not run. Returns true if they are fine. */
static bool check_meta(const struct host_audit *j, const struct config_unit *u,
		       const struct host_volume *v)
{
	enum config_drbd here = module_here(j);
	const char *name = u->conf.name;
	if (v->meta == HOST_META_NONE)
		report_finding(j->out, FINDING_ERROR,
			       "drbd_disk of unit %s = %s has no metadata of DRBD at its end; "
			       "`drbdadm create-md %s` (it overwrites the volume's end)",
			       name, u->drbd_disk, name);
	else if ((v->meta == HOST_META_9 && here == CONFIG_DRBD_8_4) ||
		 (v->meta == HOST_META_8 && here == CONFIG_DRBD_9))
		report_finding(j->out, FINDING_ERROR,
			       "drbd_disk of unit %s = %s has metadata of DRBD %s, but the module "
			       "here is %s; `drbdadm create-md %s` offers to convert them",
			       name, u->drbd_disk, v->meta == HOST_META_9 ? "9" : "8.4",
			       j->host->own.version[HOST_DRBD], name);
	else
		return true;
	return false;
}

static void check_size(const struct host_audit *j, const struct config_unit *u,
		       const struct host_volume *v)
{
	const struct host_unit_facts *other = NULL;
	if (j->peer->facts)
		other = host_facts_unit((struct host_facts *)j->peer->facts, u->conf.name);
	if (!other || !other->has_disk || v->bytes == 0)
		return;
	if (other->disk_bytes != v->bytes)
		report_finding(j->out, FINDING_WARNING,
			       "drbd_disk of unit %s has %llu bytes here and %llu on %s: DRBD uses "
			       "only the size of the smaller one; make both the same size "
			       "(`lvextend`, then `drbdadm resize %s`)",
			       u->conf.name, (unsigned long long)v->bytes,
			       (unsigned long long)other->disk_bytes, j->peer->facts->host,
			       u->conf.name);
	else
		report_finding(j->out, FINDING_OK, "drbd_disk of unit %s: the same size on %s",
			       u->conf.name, j->peer->facts->host);
}

static void check_volume(const struct host_audit *j, const struct config_unit *u,
			 const struct host_volume *v)
{
	const char *name = u->conf.name;
	if (v->disk_error == ENOTBLK)
		report_finding(j->out, FINDING_ERROR,
			       "drbd_disk of unit %s = %s is not a block device; give one, as in "
			       "/dev/vg0/%s",
			       name, u->drbd_disk, name);
	else if (v->disk_error)
		report_finding(j->out, FINDING_ERROR,
			       "drbd_disk of unit %s = %s: %s; create it, with the same size as on "
			       "the other host (`lvcreate -L SIZE -n NAME VG`)",
			       name, u->drbd_disk, strerror(v->disk_error));
	if (v->disk_error)
		return;
	if (v->used[0])
		report_finding(j->out, FINDING_ERROR,
			       "drbd_disk of unit %s = %s is %s: DRBD must be its only user; free "
			       "it, or use another volume",
			       name, u->drbd_disk, v->used);
	else if (resource_of(j, name) || check_meta(j, u, v))
		report_finding(j->out, FINDING_OK, "drbd_disk of unit %s = %s: %llu MiB", name,
			       u->drbd_disk, (unsigned long long)(v->bytes / MIB));
	check_size(j, u, v);
}

/* ---- what runs ------------------------------------------------------------------------------- */

static void check_minor(const struct host_audit *j, const struct config_unit *u)
{
	unsigned minor = (unsigned)strtoul(u->drbd_device + sizeof "/dev/drbd" - 1, NULL, 10);
	for (unsigned i = 0; i < j->host->drbd.resources; i++) {
		const struct host_resource *r = &j->host->drbd.resource[i];
		if (r->has_minor && r->minor == minor && strcmp(r->name, u->conf.name) != 0)
			report_finding(j->out, FINDING_ERROR,
				       "drbd_device of unit %s = %s is used by DRBD's resource %s, "
				       "which is running; set another device for the unit, in the "
				       "files of both hosts",
				       u->conf.name, u->drbd_device, r->name);
	}
}

static bool is(const char *state, const char *what)
{
	return strcmp(state, what) == 0;
}

static bool resynchronises(const char *replication)
{
	return replication[0] && !is(replication, "Established") && !is(replication, "Off") &&
	       !is(replication, "VerifyS") && !is(replication, "VerifyT");
}

/* Checks the state of both disks of a connected resource. */
static void check_disks(const struct host_audit *j, const char *name, const struct host_resource *r)
{
	if (is(r->disk, "UpToDate") && is(r->peer_disk, "UpToDate"))
		report_finding(j->out, FINDING_OK,
			       "DRBD of unit %s: Connected, UpToDate on both hosts", name);
	else if (resynchronises(r->replication))
		report_finding(j->out, FINDING_WARNING,
			       "DRBD of unit %s: %s, %s here and %s on the other host: only one "
			       "copy can take over now; `drbdadm status %s` shows the progress",
			       name, r->replication, r->disk, r->peer_disk, name);
	else if (is(r->disk, "Inconsistent") && is(r->peer_disk, "Inconsistent"))
		report_finding(j->out, FINDING_WARNING,
			       "DRBD of unit %s: Inconsistent on both hosts, as after create-md: "
			       "neither copy is valid; run once, on the host whose content you "
			       "want to keep: `drbdadm primary --force %s`, then `drbdadm "
			       "secondary %s`",
			       name, name, name);
	else
		report_finding(j->out, FINDING_WARNING,
			       "DRBD of unit %s: %s here and %s on the other host: one copy can't "
			       "take over; see `dmesg` and `drbdadm status %s`, on both hosts",
			       name, r->disk, r->peer_disk[0] ? r->peer_disk : "unknown", name);
}

static void check_connection(const struct host_audit *j, const char *name,
			     const struct host_resource *r)
{
	if (is(r->connection, "StandAlone"))
		report_finding(j->out, FINDING_ERROR,
			       "DRBD of unit %s: StandAlone: it no longer connects, as after a "
			       "split in which both copies were written to. Choose which copy to "
			       "discard; on that host, with the VM stopped: `drbdadm disconnect "
			       "%s`, `drbdadm secondary %s`, `drbdadm connect --discard-my-data "
			       "%s`; on the other host `drbdadm connect %s`",
			       name, name, name, name, name);
	else if (r->connection[0] && !is(r->connection, "Connected"))
		report_finding(j->out, FINDING_WARNING,
			       "DRBD of unit %s: %s: the other host can't be reached and receives "
			       "no writes; if DRBD is running there, check the rings and the port "
			       "above",
			       name, r->connection);
	else if (!is(r->disk, "Diskless") && !is(r->disk, "Failed"))
		check_disks(j, name, r);
}

static void check_state(const struct host_audit *j, const struct config_unit *u)
{
	const char *name = u->conf.name;
	const struct host_resource *r = resource_of(j, name);
	check_minor(j, u);
	if (!r) {
		report_finding(j->out, FINDING_OK,
			       "DRBD of unit %s is not running on this host: Pacemaker starts it",
			       name);
		return;
	}
	if (is(r->disk, "Diskless") || is(r->disk, "Failed"))
		report_finding(j->out, FINDING_ERROR,
			       "DRBD of unit %s: %s: it continues without %s; check `dmesg`, "
			       "repair or replace the disk, then `drbdadm attach %s` (a new one: "
			       "`drbdadm create-md %s` before)",
			       name, r->disk, u->drbd_disk, name, name);
	if (r->suspended[0] && !is(r->suspended, "no"))
		report_finding(j->out, FINDING_ERROR,
			       "DRBD of unit %s: its I/O is suspended (%s), until the other host "
			       "is fenced; see `crm_mon -1` and `stonith_admin --history '*'`",
			       name, r->suspended);
	check_connection(j, name, r);
}

/* ---- all of it ------------------------------------------------------------------------------- */

/* On DRBD the domain's definition is not mirrored, so each host has its own file. */
static void check_definition(const struct host_audit *j, const struct vt_unitconf *u,
			     const struct host_domain *d, const struct host_volume *v)
{
	char path[HOST_DEFINITION_MAX];
	const struct host_unit_facts *own =
	    host_facts_unit((struct host_facts *)&j->host->own, u->name);
	const struct host_unit_facts *other = NULL;
	if (j->peer->facts)
		other = host_facts_unit((struct host_facts *)j->peer->facts, u->name);
	host_definition(u, path);
	if (v->definition_error)
		report_finding(j->out, FINDING_ERROR,
			       "%s, the definition of unit %s's domain: %s: the VM can't start "
			       "here; copy it from the other host, or `%s`",
			       path, u->name, strerror(v->definition_error),
			       VT_SHELL("virsh", "dumpxml", vt_domain(d->libvirt_uuid, u->domain),
					"--inactive", "--security-info", VT_INTO, path));
	else if (own && other && own->definition[0] &&
		 strcmp(own->definition, other->definition) != 0)
		report_finding(j->out, FINDING_ERROR,
			       "%s is %s %s; copy the right one to the other host", path,
			       other->definition[0] ? "not the same on" : "not there on",
			       j->peer->facts->host);
	else if (own && other && own->definition[0])
		report_finding(j->out, FINDING_OK, "%s: the same on %s", path,
			       j->peer->facts->host);
}

static void check_unit(const struct host_audit *j, unsigned i, bool named)
{
	const struct config_unit *u = host_model_unit(j->f, i);
	const struct host_volume *v = &j->host->volume[i];
	struct vt_fail fail = {.code = 0};
	if (v->progress == HOST_TIMED_OUT)
		report_finding(j->out, FINDING_ERROR,
			       "DRBD of unit %s: its files and volume could not be checked in "
			       "time; check `dmesg` and the disk",
			       j->f->unit[i].name);
	if (v->progress != HOST_FINISHED || !u)
		return;
	if (config_drbd_check_unit(&j->f->model->site, u, &fail) < 0)
		report_finding(j->out, FINDING_ERROR, "%s", fail.text);
	else
		check_file(j, u, v, named);
	check_boot(j, &u->conf, v);
	check_volume(j, u, v);
	check_definition(j, &u->conf, &j->host->vms.domain[i], v);
	check_state(j, u);
}

void host_check_drbd(const struct host_audit *j)
{
	const struct host_drbd *d = &j->host->drbd;
	bool named = true;
	if (!host_has_drbd(j->f))
		return;
	if (d->progress == HOST_TIMED_OUT)
		report_finding(j->out, FINDING_ERROR,
			       "DRBD: its programs or its module do not answer in time; see "
			       "`dmesg`");
	if (d->progress != HOST_FINISHED)
		return;
	if (!j->f->model && j->f->model_error)
		report_finding(j->out, FINDING_ERROR,
			       "DRBD: the units' files can't be used together: %s",
			       j->f->model_error);
	if (j->host->system.boot[HOST_S_DRBD] == HOST_BOOT_ON)
		report_finding(j->out, FINDING_WARNING,
			       "service drbd is started at boot, but Pacemaker starts DRBD; "
			       "`systemctl disable drbd.service`");
	check_module(j);
	if (!check_utils(j))
		return;
	named = check_uname(j);
	for (unsigned i = 0; i < host_units(j->f); i++)
		if (j->f->unit[i].drbd)
			check_unit(j, i, named);
}
