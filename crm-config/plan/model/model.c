// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/model/model.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "base/conf/conffile.h"
#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/paths.h"
#include "base/text/place.h"
#include "crm-config/plan/model/keys.h"

#define VM_MONITOR_S 10 /* of cib/build.c */

static int same_hosts(struct config_model_reader *r)
{
	struct config_site *site = &r->m->site;
	char(*host)[VT_HOST_NAME_MAX + 1] = r->unit->conf.hosts;
	if (!site->host[0][0]) {
		memcpy(site->host, host, sizeof site->host);
		return 0;
	}
	r->swapped = strcmp(host[0], site->host[1]) == 0 && strcmp(host[1], site->host[0]) == 0;
	if (r->swapped ||
	    (strcmp(host[0], site->host[0]) == 0 && strcmp(host[1], site->host[1]) == 0))
		return 0;
	return vt_fail(r->fail, -EINVAL,
		       "%s: its hosts are %s and %s, those of %s%s are %s and %s: all units of a "
		       "cluster must have the same two hosts",
		       r->path, host[0], host[1], site->has_file ? "the site's file" : "unit ",
		       site->has_file ? "" : r->m->unit[0].conf.name, site->host[0], site->host[1]);
}

static int differs_from_others(struct config_model_reader *r)
{
	const struct config_unit *u = r->unit;
	for (const struct config_unit *o = r->m->unit; o < u; o++) {
		const char *what = NULL;
		if (strcmp(o->conf.name, u->conf.name) == 0)
			what = "name";
		else if (strcmp(o->conf.directory, u->conf.directory) == 0)
			what = "directory";
		else if (strcmp(o->conf.domain, u->conf.domain) == 0)
			what = "domain";
		else if (o->conf.port == u->conf.port)
			what = "port";
		else if (o->conf.drbd && u->conf.drbd &&
			 strcmp(o->drbd_device, u->drbd_device) == 0)
			what = "drbd_device";
		else if (o->conf.drbd && u->conf.drbd && strcmp(o->drbd_disk, u->drbd_disk) == 0)
			what = "drbd_disk";
		if (what)
			return vt_fail(r->fail, -EINVAL,
				       "%s: unit %s has the same %s; each unit needs its own",
				       r->path, o->conf.name, what);
	}
	return 0;
}

static int storage_fits(struct config_model_reader *r)
{
	const struct config_unit *u = r->unit;
	if (u->conf.drbd && (!u->drbd_device[0] || !u->drbd_disk[0]))
		return vt_fail(r->fail, -EINVAL,
			       "%s: storage = drbd needs drbd_device, as in /dev/drbd0, and "
			       "drbd_disk, as in /dev/vg0/%s",
			       r->path, u->conf.name);
	if (!u->conf.drbd && (u->drbd_device[0] || u->drbd_disk[0]))
		return vt_fail(r->fail, -EINVAL,
			       "%s: drbd_device and drbd_disk can be used only with storage = drbd",
			       r->path);
	if (u->conf.drbd && u->conf.manual_failover)
		return vt_fail(r->fail, -EINVAL,
			       "%s: failover = manual is not supported with storage = drbd",
			       r->path);
	return 0;
}

/*
 * Failures that are forgotten while the VM is being restarted are never counted: it would be
 * restarted here for ever.
 */
static int window_fits(struct config_model_reader *r)
{
	const struct config_unit *u = r->unit;
	uint32_t restart_s = u->start_tries * u->start_interval_s + VM_MONITOR_S;
	if (restart_s < u->restart_window_s)
		return 0;
	return vt_fail(r->fail, -EINVAL,
		       "%s: restart_window = %s (%u s), but one restart may take start_tries %u x "
		       "start_interval %u s + %d s until the next monitor = %u s: each failure "
		       "would be forgotten before the next one, and the VM would never move to the "
		       "other host; set a longer restart_window",
		       r->path, u->restart_window, u->restart_window_s, u->start_tries,
		       u->start_interval_s, VM_MONITOR_S, restart_s);
}

struct config_model_reader *config_model_begin(struct config_model *m)
{
	struct config_model_reader *r = g_new0(struct config_model_reader, 1);
	memset(m, 0, sizeof *m);
	m->site.allow_unfenced = true;
	r->m = m;
	config_keys_preset_site(r);
	return r;
}

int config_model_add(struct config_model_reader *r, const char *name, const char *text,
		     const char *path, struct vt_fail *fail)
{
	struct config_model *m = r->m;
	if (m->units == VT_UNITS_MAX)
		return vt_fail(fail, -EINVAL, "more than %d units", VT_UNITS_MAX);
	r->unit = &m->unit[m->units];
	*r->unit = (struct config_unit){.prefer = -1};
	config_keys_preset_unit(r);
	r->path = path;
	r->fail = fail;
	int rc = vt_unitconf_parse(&r->unit->conf, name, text, path, fail);
	if (rc == 0)
		rc = same_hosts(r);
	if (rc == 0)
		rc = config_keys_read(r, text);
	if (rc == 0)
		rc = differs_from_others(r);
	if (rc == 0)
		rc = storage_fits(r);
	if (rc == 0)
		rc = window_fits(r);
	if (rc < 0)
		return rc;
	m->units++;
	m->site.fast |= r->unit->conf.fast;
	m->site.allow_unfenced &= r->unit->conf.allow_unfenced;
	if (r->unit->conf.lease_ms > m->site.longest_lease_ms)
		m->site.longest_lease_ms = r->unit->conf.lease_ms;
	return 0;
}

int config_model_end(struct config_model_reader *r, struct vt_fail *fail)
{
	struct config_model *m = r->m;
	g_free(r);
	if (m->units == 0 && !m->site.has_file)
		return vt_fail(fail, -ENOENT, "there is no unit");
	m->site.allow_unfenced &= m->units > 0;
	if (m->site.fast)
		config_keys_preset_fast_timing(&m->site);
	if (m->site.witness_all && !m->site.witness[0])
		return vt_fail(fail, -EINVAL,
			       "witness_need = all, but no witness that answers a ping or a "
			       "connection is configured");
	return config_model_validate(m, fail);
}

static int add_file(struct config_model_reader *r, const char *dir, const char *name, char *text,
		    struct vt_fail *fail)
{
	char path[VT_PATH_MAX];
	if (!vt_unit_name_ok(name))
		return vt_fail(fail, -EINVAL, "'%.80s' can't be a unit's name", name);
	if (snprintf(path, sizeof path, "%s/%s.conf", dir, name) >= (int)sizeof path)
		return vt_fail(fail, -EINVAL, "%s: the path is too long", dir);
	int rc = vt_read_file(path, text, VT_CONF_FILE_MAX, fail);
	if (rc == -ENOENT)
		return vt_fail(fail, rc,
			       "no unit '%s' in %s: create %s (vmtwin-unit(5)), or give another "
			       "directory with --unit-dir DIR",
			       name, dir, path);
	if (rc < 0)
		return rc;
	return config_model_add(r, name, text, VT_SOURCE(path), fail);
}

static int add_all(struct config_model_reader *r, const char *dir, char *text, struct vt_fail *fail)
{
	char **names;
	int n = vt_unit_files(dir, &names);
	if (n < 0)
		return vt_fail(fail, n, "cannot read %s: %s", dir, strerror(-n));
	int rc = 0;
	for (int i = 0; i < n && rc == 0; i++)
		rc = add_file(r, dir, names[i], text, fail);
	vt_unit_files_free(names, n);
	if (rc == 0 && n == 0 && !r->m->site.has_file)
		rc = vt_fail(fail, -ENOENT, "no unit in %s: create one (vmtwin-unit(5))", dir);
	return rc;
}

static int add_site(struct config_model_reader *r, const char *text, const char *path,
		    struct vt_fail *fail)
{
	struct config_site *site = &r->m->site;
	struct vt_unitconf conf;
	int rc = vt_unitconf_parse_site(&conf, text, path, fail);
	if (rc < 0)
		return rc;
	memcpy(site->host, conf.hosts, sizeof site->host);
	site->has_file = true;
	site->fast = conf.fast;
	site->longest_lease_ms = conf.lease_ms;
	r->path = path;
	r->fail = fail;
	return config_keys_read(r, text);
}

int config_model_load_with(struct config_model *m, const char *site_text, const char *site_path,
			   const char *dir, struct vt_fail *fail)
{
	struct config_model_reader *r = config_model_begin(m);
	char *text = g_malloc(VT_CONF_FILE_MAX);
	int rc = 0;
	if (site_text)
		rc = add_site(r, site_text, site_path, fail);
	if (rc == 0)
		rc = add_all(r, dir, text, fail);
	g_free(text);
	if (rc == 0)
		return config_model_end(r, fail);
	g_free(r);
	return rc;
}

int config_model_load(struct config_model *m, const char *site_path, const char *dir,
		      struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX];
	int rc = -ENOENT;
	if (site_path)
		rc = vt_read_file(site_path, text, sizeof text, fail);
	if (rc < 0 && rc != -ENOENT)
		return rc;
	return config_model_load_with(m, rc == 0 ? text : NULL, site_path, dir, fail);
}

const char *config_site_path(const char *given, const char *dir)
{
	if (given)
		return given;
	if (strcmp(dir, VT_UNIT_DIR) != 0)
		return NULL;
	return VT_SITE_CONF;
}

struct vt_cluster_timing config_model_timing(const struct config_model *m)
{
	bool device = m->site.device_host[0] != '\0';
	return (struct vt_cluster_timing){
	    .token_ms = m->site.token_ms,
	    .consensus_ms = m->site.token_ms * 12 / 10,
	    .two_node = !device,
	    .device = device,
	    .device_timeout_ms = m->site.fast ? VT_FAST_DEVICE_MS : VT_DEVICE_TIMEOUT_DEFAULT_MS,
	    .device_sync_ms = m->site.fast ? VT_FAST_DEVICE_MS : VT_DEVICE_SYNC_DEFAULT_MS,
	};
}
