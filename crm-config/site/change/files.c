// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/change/files.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "base/files/dir.h"
#include "base/files/read_file.h"

static int read_corosync(struct config_files *in, struct vt_fail *fail)
{
	g_autofree char *text = g_malloc(CONFIG_CIB_BYTES_MAX);
	int rc = vt_read_file(in->corosync_path, text, CONFIG_CIB_BYTES_MAX, fail);
	if (rc == -ENOENT)
		vt_fail(fail, rc,
			"%s does not exist; give corosync's file with --corosync-conf FILE",
			in->corosync_path);
	if (rc == 0)
		rc = config_corosync_parse(&in->corosync, text, in->corosync_path, fail);
	if (rc < 0)
		memset(&in->corosync, 0, sizeof in->corosync);
	return rc;
}

static bool have_unit(const struct config_files *in, const char *name)
{
	for (unsigned i = 0; i < in->units; i++)
		if (strcmp(in->unit[i].name, name) == 0)
			return true;
	return false;
}

static int add_unit(struct config_files *in, const char *name, struct vt_fail *fail)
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

static int add_all_units(struct config_files *in, struct vt_fail *fail)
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
	rc = -ENOENT;
	if (in->site_path)
		rc = vt_unitconf_load_site(&in->site, in->site_path, fail);
	if (rc == -ENOENT && in->units > 0)
		return 0;
	if (rc == -ENOENT)
		rc = vt_fail(fail, -ENOENT,
			     "no unit in %s, so there is nothing to check; make one with `vmtwin "
			     "protect VM`",
			     in->unit_dir);
	return rc;
}

/*
 * Loads the model, which only the checks of DRBD need. They report it if the files contradict each
 * other.
 */
static void read_model(struct config_files *in)
{
	struct vt_fail fail = {.code = 0};
	bool drbd = false;
	for (unsigned i = 0; i < in->units; i++)
		drbd |= in->unit[i].drbd;
	in->has_model =
	    drbd && config_model_load(&in->model, in->site_path, in->unit_dir, &fail) == 0;
	if (drbd && !in->has_model)
		snprintf(in->model_error, sizeof in->model_error, "%s", fail.text);
}

/* Reads the named units first, then all others, because fencing waits for the longest lease. */
static int read_units(struct config_files *in, int count, char **names, struct vt_fail *fail)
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

int config_files_read(struct config_files *in, int count, char **names, struct vt_fail *fail)
{
	int rc = read_corosync(in, fail);
	if (rc == 0)
		rc = vt_hostconf_load(&in->host, in->host_path, fail);
	if (rc != 0)
		return rc;
	return read_units(in, count, names, fail);
}

int config_files_read_present(struct config_files *in, struct vt_fail *fail)
{
	int rc = read_corosync(in, fail);
	if (rc == 0 || rc == -ENOENT)
		rc = vt_hostconf_load(&in->host, in->host_path, fail);
	if (rc == 0)
		rc = read_units(in, 0, NULL, fail);
	return rc == -ENOENT ? 0 : rc;
}

struct config_facts config_files_facts(const struct config_files *in, const struct config_cib *cib)
{
	return (struct config_facts){.corosync = &in->corosync,
				     .cib = cib,
				     .host = &in->host,
				     .unit = in->unit,
				     .units = in->units,
				     .named = in->named,
				     .model = in->has_model ? &in->model : NULL,
				     .model_error = in->model_error[0] ? in->model_error : NULL};
}

void config_files_check(const struct config_files *in, const struct config_cib *cib,
			struct findings *out)
{
	struct config_facts facts = config_files_facts(in, cib);
	if (in->units == 0) {
		facts.unit = &in->site;
		facts.units = 1;
	}
	config_check(&facts, out);
}
