// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Inspects a unit's domain: the definition that the agent would start here, and all that it needs.
 */
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/conf/trust.h"
#include "base/os/read_file.h"
#include "base/text/shell.h"
#include "base/text/xml.h"
#include "crm-config/site/host/parts.h"
#include "vm/disks/lacks.h"
#include "vm/disks/restoring.h"
#include "vm/disks/volume.h"
#include "vm/running/dirty_layer.h"
#include "vm/snapshot/files.h"

/* A mirrored unit's definition is read from the store, because its directory may not be mounted. */
static void path_of(const struct vt_unitconf *u, const char *config, char path[HOST_DEFINITION_MAX])
{
	if (!u->drbd && vt_path_inside(config, u->directory))
		snprintf(path, HOST_DEFINITION_MAX, "%s/data%.150s", u->store,
			 config + strlen(u->directory));
	else if (config[0])
		snprintf(path, HOST_DEFINITION_MAX, "%s", config);
	else if (u->drbd)
		host_definition(u, path);
	else
		snprintf(path, HOST_DEFINITION_MAX, "%s/data/%s.xml", u->store, u->domain);
}

/*
 * Reads and parses the definition. Returns its text, which the caller frees, or NULL with the
 * reason in d->problem.
 */
static char *read_file(const char *path, struct host_domain *d)
{
	struct vt_fail doubt = {.code = 0}, fail = {.code = 0};
	int fd = vt_trust_open(path, &doubt, NULL);
	if (fd >= 0)
		close(fd);
	d->doubted = doubt.code != 0;
	char *text = malloc(VT_XML_MAX);
	int rc = -ENOMEM;
	if (text)
		rc = vt_read_file(path, text, VT_XML_MAX, &fail);
	if (rc == 0)
		rc = host_domain_parse(d, text, &fail);
	if (rc == 0)
		return text;
	vt_xml_copy(d->problem, sizeof d->problem,
		    rc == -ENOENT || !text ? strerror(-rc) : fail.text);
	d->spoilt = rc == -EINVAL;
	free(text);
	return NULL;
}

/*
 * Returns the first missing TPM or NVRAM state, or NULL. Other missing files are reported with
 * their disk or need.
 */
static const char *lost_state(const struct vt_unitconf *u, struct def_vm *def,
			      const struct vm_saved *saved)
{
	const struct vt_disks store = {.directory = u->directory,
				       .at = VT_WORD("%s/data", u->store)};
	if (saved->states.count == 0)
		return NULL;
	const struct vm_missing_file *lack = vm_find_missing_files(def, store, saved);
	while (lack && !lack->state)
		lack = lack->next;
	return lack ? lack->name : NULL;
}

/*
 * Reads the agent's record in the saved definition, and notes in d why the agent would refuse a
 * start. Returns true if this host saved the file and it is intact. The agent then uses libvirt's
 * own definition, which may be newer.
 */
static bool take_record(const struct vt_unitconf *u, const char *text, const char *persistent,
			struct host_domain *d)
{
	struct vm_saved saved;
	char host[VT_HOST_NAME_MAX + 1];
	vm_saved_host(host);
	vm_saved_parse(text, &saved);
	bool here = strcmp(saved.host, host) == 0, intact = saved.intact;
	const struct vm_disk *outside = here ? NULL : vm_saved_outside(&saved);
	if (outside)
		snprintf(d->refused, sizeof d->refused,
			 "disk %.31s of domain %.100s is not mirrored: its newest data, in %.200s, "
			 "is only on %.64s",
			 outside->target, u->domain, outside->outside, saved.host);
	DEF_AUTO struct def_vm def = def_read(text);
	const char *lost = d->refused[0] ? NULL : lost_state(u, &def, &saved);
	if (lost)
		snprintf(d->refused, sizeof d->refused,
			 "the TPM or NVRAM of domain %.100s is gone: %.200s and its copy are "
			 "missing; restore it, or give it up by `vmtwin force-start %s`",
			 u->domain, lost, u->name);
	/* While the VM runs, the agent saves each change within a moment. */
	d->unsaved = saved.off && !d->running && persistent &&
		     vm_saved_is_older(&saved, text, host, persistent);
	vm_saved_free(&saved);
	return here && intact;
}

static void inspect_definition(struct host_libvirt *l, const struct vt_unitconf *u, const char *xml,
			       bool live, struct host_domain *d)
{
	DEF_AUTO struct def_vm def = def_read_wrapped(xml);
	host_inspect_disks(u, host_libvirt_connection(l), &def, live, d);
	if (def.valid && !live)
		host_libvirt_needs(l, u, &def, d);
}

static bool has_dirty_layer(struct host_libvirt *l, const struct vt_unitconf *u)
{
	struct vt_fail ignored;
	const struct vt_disks where =
	    vt_disks_with_volumes(host_libvirt_connection(l), u->directory,
				  VT_WORD("%s/data", u->store));
	return vm_check_no_dirty_layer(u->name, u->domain, where, &ignored) < 0;
}

void host_inspect_domain(struct host_libvirt *l, const struct vt_unitconf *u, const char *config,
			 struct host_domain *d)
{
	char path[HOST_DEFINITION_MAX], *persistent, *live;
	struct vt_fail fail;
	path_of(u, config, path);
	host_libvirt_domain(l, u->domain, d, &persistent, &live);
	char *file = read_file(path, d);
	if (!u->drbd) {
		d->unfinished = vm_unfinished_job(VT_WORD("%s/data", u->store));
		d->snapshot = snapshot_inspect(VT_WORD("%s/data", u->store));
	}
	d->source = file ? HOST_S_FILE : HOST_S_NONE;
	d->unfilled = !u->drbd && !persistent && access(path, F_OK) != 0 && errno == ENOENT;
	bool saved_here = file && take_record(u, file, persistent, d);
	const char *xml = file;
	if (persistent && (!file || saved_here)) {
		xml = persistent;
		d->disks = d->needs = 0;
		int rc = host_domain_parse(d, persistent, &fail);
		d->source = rc == 0 ? HOST_S_LIBVIRT : HOST_S_NONE;
	}
	if (xml && d->source != HOST_S_NONE)
		inspect_definition(l, u, xml, false, d);
	if (d->running)
		host_domain_add_live(d, live);
	if (live && !u->drbd)
		inspect_definition(l, u, live, true, d);
	if (live && !u->drbd)
		d->has_dirty_layer = has_dirty_layer(l, u);
	if (live)
		vm_only_copy_query(host_libvirt_connection(l), u, &d->only_copy);
	free(file);
	free(persistent);
	free(live);
	host_inspect_needs(u, d);
}

void host_ask_vms(const struct host_ask *a, unsigned number)
{
	struct host_vms *v = &a->host->vms;
	(void)number;
	struct host_libvirt *l = host_libvirt_open(v->problem, sizeof v->problem);
	if (!l)
		return;
	host_libvirt_facts(l, &a->host->own);
	v->asked = true;
	host_list_interfaces(a->host->own.interfaces, sizeof a->host->own.interfaces);
	host_list_programs(a->host->own.programs, sizeof a->host->own.programs);
	host_inspect_memory(&v->memory);
	for (unsigned i = 0; i < host_units(a->f); i++) {
		host_inspect_domain(l, &a->f->unit[i], "", &v->domain[i]);
		host_memory_add(&v->memory, &v->domain[i]);
	}
	host_libvirt_close(l);
}
